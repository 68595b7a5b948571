"""A node that is detected as Nacos 1.4, and tells its wall clock. The arguments are host and port."""

import http.server
import socketserver
import sys
import time


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = {
            "/nacos/v1/console/server/state": '{"version":"1.4.8"}',
            "/nacos/v1/ns/instance/list": '{"name":"a","hosts":[]}',
            "/nacos/time": str(int(time.time())),
        }.get(self.path.partition("?")[0])
        self.send_response(200 if body else 404)  # adds the header Date
        self.end_headers()
        self.wfile.write((body or "").encode())

    do_POST = do_PUT = do_DELETE = do_GET


# Unlike HTTPServer, this server does not look up the name of its address.
socketserver.ThreadingTCPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
