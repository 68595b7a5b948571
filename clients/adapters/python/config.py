"""The operations of a configuration client."""

from collections.abc import Awaitable, Callable
from pathlib import Path

from v2.nacos import ConfigParam, NacosConfigService

from protocol import Fields, Unsupported, notify, written

Listener = Callable[[str, str, str, str], Awaitable[None]]


class ConfigClient:
    def __init__(self, sdk: NacosConfigService) -> None:
        self.sdk = sdk
        self.listeners: dict[str, Listener] = {}

    async def do(self, command: Fields) -> Fields:
        match command["op"]:
            case "get":
                return await self.get(command)
            case "publish":
                return written(await self.sdk.publish_config(param(command)))
            case "remove":
                return written(await self.sdk.remove_config(param(command)))
            case "listen":
                await self.listen(command)
            case "unlisten":
                await self.sdk.remove_listener(command["dataId"], command["group"], self.listeners[command["listener"]])
            case "configFailover":
                self.write_failover_file(command)
            case "close":
                await self.sdk.shutdown()
            case _:
                raise Unsupported
        return {}

    async def get(self, command: Fields) -> Fields:
        content = await self.sdk.get_config(param(command))
        return {"content": str(content or "")}  # from its snapshot, the SDK returns a tuple

    async def listen(self, command: Fields) -> None:
        async def listener(_namespace: str, _group: str, _data_id: str, content: str) -> None:
            await notify(command, {"content": content}, self.do)

        self.listeners[command["listener"]] = listener
        await self.sdk.add_listener(command["dataId"], command["group"], listener)

    def write_failover_file(self, command: Fields) -> None:
        config = self.sdk.client_config
        file = Path(config.cache_dir, "config", f"{command['dataId']}@@{command['group']}@@{config.namespace_id}_failover")
        if "content" in command:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(command["content"].encode())
        else:
            file.unlink(missing_ok=True)


def param(command: Fields) -> ConfigParam:
    return ConfigParam(
        data_id=command["dataId"],
        group=command["group"],
        content=command.get("content", ""),
        type=command.get("type", ""),
        cas_md5=command.get("casMd5", ""),
    )
