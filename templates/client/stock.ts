/** The code under check. It knows nothing of Muchado. It has a bug, which docs/tutorials/client.md finds and fixes. */

import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, UpdateCommand } from "@aws-sdk/lib-dynamodb";

const db = DynamoDBDocumentClient.from(new DynamoDBClient({}));

/** Takes one unit of a product from the stock. Returns false if it is sold out. */
export async function reserve(product: string): Promise<boolean> {
  const update = {
    TableName: "stock",
    Key: { product },
    UpdateExpression: "SET units = units - :one",
    ConditionExpression: "units >= :one",
    ExpressionAttributeValues: { ":one": 1 },
  };
  try {
    await db.send(new UpdateCommand(update));
    return true;
  } catch (error) {
    if (error instanceof Error && error.name === "ConditionalCheckFailedException") return false;
    throw error;
  }
}
