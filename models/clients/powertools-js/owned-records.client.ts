/** The precaution against `powertools-js/charges-twice`. */

import { randomUUID } from "node:crypto";
import type { DynamoDBClient } from "@aws-sdk/client-dynamodb";

/**
 * Has `sdk` write a new token into each record that it puts, and delete a record only if that still has the token. It must serve nothing
 * but Powertools, and one call at a time. If the record is gone or belongs to another, the call throws `IdempotencyPersistenceLayerError`.
 */
export function deleteOnlyOwnRecords(sdk: DynamoDBClient): void {
  let token = { S: "" };
  sdk.middlewareStack.add(
    (next, { commandName }) =>
      ({ input, ...rest }) => {
        if (commandName === "PutItemCommand" && "Item" in input) {
          token = { S: randomUUID() };
          return next({ ...rest, input: { ...input, Item: { ...input.Item, owner_token: token } } });
        }
        if (commandName !== "DeleteItemCommand") return next({ ...rest, input });
        const condition = {
          ConditionExpression: "owner_token = :own",
          ExpressionAttributeValues: { ":own": token },
        };
        return next({ ...rest, input: { ...input, ...condition } });
      },
    // This step lies above the SDK's retries, so all attempts of a request have the same token.
    { step: "initialize" },
  );
}
