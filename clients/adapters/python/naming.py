"""The operations of a naming client."""

from typing import Any

from v2.nacos import (
    BatchRegisterInstanceParam,
    DeregisterInstanceParam,
    Instance,
    ListInstanceParam,
    NacosNamingService,
    RegisterInstanceParam,
    SubscribeServiceParam,
)

from protocol import Fields, Unsupported, notify, written


class NamingClient:
    def __init__(self, sdk: NacosNamingService) -> None:
        self.sdk = sdk
        self.subscriptions: dict[str, SubscribeServiceParam] = {}
        self.arguments: dict[str, Any] = {}

    def kept(self, command: Fields, param: Any) -> Any:
        """Returns the parameter of an earlier command with the same name for its arguments, or else the new one."""
        if "arguments" not in command:
            return param
        return self.arguments.setdefault(command["arguments"], param)

    async def do(self, command: Fields) -> Fields:
        match command["op"]:
            case "register":
                param = RegisterInstanceParam(**registration(command, command["instance"]))
                return written(await self.sdk.register_instance(self.kept(command, param)))
            case "batchRegister":
                members = [RegisterInstanceParam(**registration(command, i)) for i in command["instances"]]
                batch = BatchRegisterInstanceParam(**service(command), instances=members)
                return written(await self.sdk.batch_register_instances(self.kept(command, batch)))
            case "deregister":
                removal = DeregisterInstanceParam(**registration(command, command["instance"]))
                return written(await self.sdk.deregister_instance(removal))
            case "instances":
                return await self.instances(command)
            case "select":
                return await self.instances(command, healthy_only=True)
            case "subscribe":
                await self.subscribe(command)
            case "unsubscribe":
                await self.sdk.unsubscribe(self.subscriptions[command["listener"]])
            case "close":
                await self.sdk.shutdown()
            case _:
                raise Unsupported
        return {}

    async def instances(self, command: Fields, healthy_only: bool | None = None) -> Fields:
        param = ListInstanceParam(
            **service(command),
            clusters=command.get("clusters", []),
            subscribe=command.get("subscribe", True),
            healthy_only=healthy_only,
        )
        return listing(await self.sdk.list_instances(param))

    async def subscribe(self, command: Fields) -> None:
        async def callback(instances: list[Instance]) -> None:
            await notify(command, listing(instances), self.do)

        clusters = command.get("clusters", [])
        param = SubscribeServiceParam(**service(command), clusters=clusters, subscribe_callback=callback)
        param = self.kept(command, param)
        self.subscriptions[command["listener"]] = param
        await self.sdk.subscribe(param)


def service(command: Fields) -> Fields:
    return {"service_name": command["service"], "group_name": command["group"]}


def registration(command: Fields, instance: Fields) -> Fields:
    """But for the cluster, the SDK names the fields of an instance as the protocol does. It ignores other fields."""
    return {**service(command), **instance, "cluster_name": instance["cluster"]}


def listing(instances: list[Instance]) -> Fields:
    alike = {"ip", "port", "weight", "healthy", "enabled", "ephemeral", "metadata"}
    return {"instances": [{**i.model_dump(include=alike), "cluster": i.clusterName} for i in instances]}
