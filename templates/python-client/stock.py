"""The code under check. It knows nothing of Muchado. The guide, docs/how-to/python-clients.md, finds a bug in it."""

import boto3

db = boto3.client("dynamodb")


def reserve(product: str) -> bool:
    """Takes one unit of a product from the stock. Returns False if it is sold out."""
    update = {
        "TableName": "stock",
        "Key": {"product": {"S": product}},
        "UpdateExpression": "SET units = units - :one",
        "ConditionExpression": "units >= :one",
        "ExpressionAttributeValues": {":one": {"N": "1"}},
    }
    try:
        db.update_item(**update)
    except db.exceptions.ConditionalCheckFailedException:
        return False
    return True
