"""What the naming client and the configuration client share."""

import json
import sys
from collections.abc import Awaitable, Callable
from typing import Any

Fields = dict[str, Any]
"""A command, a message or a part of one."""


class Unsupported(Exception):
    """The SDK lacks the operation."""


def send(message: Fields) -> None:
    sys.stdout.write(f"@nacos-tck {json.dumps(message)}\n")
    sys.stdout.flush()


def describe(error: BaseException) -> str:
    return f"{type(error).__name__}: {error}"


def written(succeeded: bool) -> Fields:
    """The result of a write, which the SDK reports with a flag."""
    return {} if succeeded else {"error": "the SDK returned False"}


async def notify(command: Fields, event: Fields, do: Callable[[Fields], Awaitable[Fields]]) -> None:
    """The body of every listener. A listener with the behaviour "call" gives its command to do."""
    listener = command["listener"]
    send({"type": "event", "listener": listener, **event})
    match command.get("behaviour"):
        case "throw":
            raise RuntimeError("this listener was told to throw")
        case "call":
            returned = {"type": "returned", "listener": listener}
            try:
                await do(command["call"])
            except Exception as error:
                returned["error"] = describe(error)
            send(returned)
