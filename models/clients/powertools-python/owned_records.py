"""The precaution against `powertools-python/charges-twice`."""

from __future__ import annotations

import uuid
from typing import Any


def delete_only_own_records(sdk: Any) -> None:
    """Has `sdk` write a new token into each record that it puts, and delete a record only if that has the token.

    It must serve nothing but Powertools, and one call at a time. If the record is gone or belongs to another, the
    call raises `IdempotencyPersistenceLayerError`.
    """
    token = {"S": ""}

    def add_token(params: dict[str, Any], **_others: object) -> None:
        token["S"] = str(uuid.uuid4())
        params["Item"] = {**params["Item"], "owner_token": dict(token)}

    def require_token(params: dict[str, Any], **_others: object) -> None:
        params["ConditionExpression"] = "owner_token = :own"
        params["ExpressionAttributeValues"] = {":own": dict(token)}

    # These events lie above the SDK's retries, so all attempts of a request have the same token.
    sdk.meta.events.register("provide-client-params.dynamodb.PutItem", add_token)
    sdk.meta.events.register("provide-client-params.dynamodb.DeleteItem", require_token)
