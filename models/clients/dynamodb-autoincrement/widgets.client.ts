/** Stores widgets under serial numbers, with `@nasa-gcn/dynamodb-autoincrement`. */

import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient } from "@aws-sdk/lib-dynamodb";
import { DynamoDBAutoIncrement } from "@nasa-gcn/dynamodb-autoincrement";

const widgets = new DynamoDBAutoIncrement({
  doc: DynamoDBDocumentClient.from(new DynamoDBClient({})),
  counterTableName: "counters",
  counterTableKey: { id: "widgets" },
  tableName: "widgets",
  attributeName: "serial",
  initialValue: 1,
});

/** Returns the widget's number. */
export const addWidget = (name: string): Promise<number> => widgets.put({ name });
