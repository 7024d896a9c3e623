"""A Lambda function that charges for an order, and relies on Powertools to do that at most once."""

from __future__ import annotations

import json
import os
from types import SimpleNamespace
from typing import Any
from urllib.error import HTTPError
from urllib.request import urlopen

import boto3
from aws_lambda_powertools.utilities import idempotency
from owned_records import delete_only_own_records


def pay(order: str) -> Any:
    return _charge_once(order, boto3.client("dynamodb"))


def pay_with_owned_records(order: str) -> Any:
    sdk = boto3.client("dynamodb")
    delete_only_own_records(sdk)
    return _charge_once(order, sdk)


def _charge_once(order: str, sdk: Any) -> Any:
    context = SimpleNamespace(get_remaining_time_in_millis=lambda: 60_000)
    charge_once = idempotency.idempotent_function(
        _charge,
        data_keyword_argument="order",
        persistence_store=idempotency.DynamoDBPersistenceLayer(table_name="records", boto3_client=sdk),
        config=idempotency.IdempotencyConfig(lambda_context=context),
    )
    return charge_once(order=order)


def _charge(order: str) -> str:
    """Powertools lets an order be tried again after an exception. So this raises only if nothing was charged."""
    try:
        with urlopen(f"{os.environ['PAYMENTS_URL']}/charges", json.dumps({"order": order}).encode()):
            return "paid"
    except OSError as error:
        if isinstance(error, HTTPError) and error.code == 429:
            raise RuntimeError("the payment provider is busy") from error
        return "unknown"
