# Copy the function nacos into your tests. It passes its arguments to "nacos-tck serve", which must be on the PATH.
import contextlib, pathlib, subprocess, tempfile, time, unittest, urllib.request


@contextlib.contextmanager
def nacos(*flags):
    """Runs a server and yields its address, host:port."""
    with tempfile.TemporaryDirectory() as directory:
        ready = pathlib.Path(directory, "ready")
        with subprocess.Popen(["nacos-tck", "serve", "--port", "0", "--ready-file", ready, *flags]) as server:
            try:
                while not ready.exists():
                    if server.poll() is not None:
                        raise RuntimeError("nacos-tck has ended, see its output")
                    time.sleep(0.02)
                yield ready.read_text().splitlines()[0].removeprefix("http=")
            finally:
                server.terminate()


class OrdersTest(unittest.TestCase):
    def test_registers(self):
        with nacos("--line", "2.5") as address:
            url = f"http://{address}/nacos/v1/ns/instance?serviceName=orders&ip=10.0.0.1&port=8080"
            with urllib.request.urlopen(urllib.request.Request(url, method="POST")) as response:
                self.assertEqual(response.read(), b"ok")


if __name__ == "__main__":
    unittest.main()
