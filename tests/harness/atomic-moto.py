"""Runs moto's server with atomic conditional writes, as S3 has them.

moto checks `If-Match` and stores the object without a lock, so two writes that expect the same version can both win.
"""

import threading

from moto.core.common_types import TYPE_RESPONSE
from moto.s3.responses import S3Response
from moto.server import main

lock = threading.Lock()
put_object = S3Response.put_object


def put_object_atomically(self: S3Response) -> TYPE_RESPONSE:
    with lock:
        return put_object(self)


S3Response.put_object = put_object_atomically
main()
