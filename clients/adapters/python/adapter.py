"""The adapter of nacos-sdk-python 2 and 3. docs/reference/adapter-protocol.md describes the protocol that it speaks."""

import asyncio
import json
import os
import sys
import threading
import time
from importlib.metadata import version

from v2.nacos import ClientConfig, NacosConfigService, NacosException, NacosNamingService

from config import ConfigClient
from naming import NamingClient
from protocol import Fields, Unsupported, describe, send

SDK = "nacos-sdk-python"
CAPABILITIES = [
    "naming", "config", "grpc", "batch", "persistent", "clusters", "select", "empty-protection", "disk-cache",
    "cas", "snapshot", "config-failover", "address-server", "login", "throwing-listener", "cpu-time", "kept-arguments",
    "address-forms", "exit",
]  # fmt: skip

clients: dict[str, NamingClient | ConfigClient] = {}


def settings(command: Fields) -> ClientConfig:
    config = ClientConfig(
        server_addresses=",".join(command.get("servers", [])),
        endpoint=command.get("addressServer"),
        username=command.get("username"),
        password=command.get("password"),
        log_dir=os.path.join(os.environ["NACOS_TCK_HOME"], "logs"),
    )
    config.set_cache_dir(command["cacheDir"])
    if "contextPath" in command:
        config.context_path = command["contextPath"]
    if "namespace" in command:
        config.namespace_id = command["namespace"]
    if "emptyProtection" in command:
        config.set_update_cache_when_empty(not command["emptyProtection"])
    if "loadCacheAtStart" in command:
        config.set_load_cache_at_start(command["loadCacheAtStart"])
    return config


async def create(command: Fields) -> NamingClient | ConfigClient:
    if command["kind"] == "naming":
        return NamingClient(await NacosNamingService.create_naming_service(settings(command)))
    return ConfigClient(await NacosConfigService.create_config_service(settings(command)))


async def do(command: Fields) -> Fields:
    match command["op"]:
        case "ping":
            return {}
        case "cpuTime":
            return {"millis": time.process_time() * 1000}
        case "create":
            clients[command["client"]] = await create(command)
            return {}
        case _:
            return await clients[command["client"]].do(command)


async def answer(command: Fields) -> None:
    try:
        result = await do(command)
    except Unsupported:
        result = {"unsupported": True}
    except (Exception, asyncio.CancelledError) as error:  # the SDK lets the cancellation of its own tasks through
        result = {"error": describe(error)}
        if isinstance(error, NacosException) and isinstance(error.error_code, int):
            result["code"] = error.error_code
    send({"type": "answer", "id": command["id"], **result})


def read_commands(loop: asyncio.AbstractEventLoop, ending: asyncio.Event) -> None:
    """Runs in its own thread, so that the adapter can exit although the SDK blocks the loop."""
    running = []  # the loop keeps only weak references to its tasks
    for line in sys.stdin.buffer:
        command = json.loads(line)
        if command["op"] == "exit":
            send({"type": "answer", "id": command["id"]})
            loop.call_soon_threadsafe(ending.set)
            return
        running.append(asyncio.run_coroutine_threadsafe(answer(command), loop))
    os._exit(0)  # does not wait for the threads of gRPC


async def main() -> None:
    send({"type": "hello", "protocol": 1, "sdk": SDK, "version": version(SDK), "capabilities": CAPABILITIES})

    ending = asyncio.Event()
    threading.Thread(target=read_commands, args=(asyncio.get_running_loop(), ending)).start()
    await ending.wait()


if __name__ == "__main__":
    asyncio.run(main())
