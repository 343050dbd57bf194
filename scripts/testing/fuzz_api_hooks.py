"""Hooks for schemathesis in `scripts/testing/fuzz-api`: most requests name a photo, device or upload that exists."""

import json
import os
import random
from functools import cache
from typing import Any
from urllib.request import Request, urlopen

import schemathesis
from schemathesis.core.failures import Failure, ServerError

API = "http://127.0.0.1:8787/api/v1"
REAL_SHARE = 0.7

schemathesis.serializer.alias("application/offset+octet-stream", "application/octet-stream")


def ask(path: str, method: str = "GET", **headers: str) -> Any:
    """Sends a request as the admin, whose token the fuzzer may have renewed."""
    with open(os.path.join(os.environ["KINFOLIO_DATA"], "api-token"), encoding="utf-8") as token:
        headers["authorization"] = f"Bearer {token.read().strip()}"
    return urlopen(Request(f"{API}/{path}", method=method, headers=headers))


@cache
def real_ids() -> dict[str, list[str]]:
    upload = ask("uploads", "POST", **{"tus-resumable": "1.0.0", "upload-length": "100"})
    return {
        "photos": json.load(ask("changes"))["ids"],
        "devices": [json.load(ask("ledger"))["device"]["id"]],
        "uploads": [upload.headers["location"].rsplit("/", 1)[1]],
    }


@schemathesis.hook
def before_call(_context: schemathesis.HookContext, case: schemathesis.Case, _kwargs: dict[str, Any]) -> None:
    ids = real_ids().get(case.path.removeprefix("/api/v1/").split("/")[0])
    if ids and "id" in (case.path_parameters or {}) and random.random() < REAL_SHARE:
        case.path_parameters["id"] = random.choice(ids)
    if isinstance(case.body, dict) and isinstance(case.body.get("ids"), list) and random.random() < REAL_SHARE:
        case.body["ids"] = random.sample(real_ids()["photos"], 2)
    # A random path such as / would become a real backup.
    if isinstance(case.body, dict) and str(case.body.get("bucket")).strip().startswith("/"):
        case.body["bucket"] = os.path.abspath("backup")


@schemathesis.hook
def filter_failure(
    _context: schemathesis.HookContext, failure: Failure, _case: schemathesis.Case, response: schemathesis.Response
) -> bool:
    """The fuzzer can set up a map server that does not exist, and 503 is then the right answer."""
    is_unavailable = isinstance(failure, ServerError) and response.status_code == 503
    return not (is_unavailable and response.json()["code"] == "street_server_unreachable")
