import { expect, onTestFinished, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { isLong, TEST_SEED } from "../../../test/fixtures/tiers.ts";
import { lacksPip } from "../../nodes/hosts/python/test/fixtures/python.ts";
import { dynamodb } from "../services/dynamodb/dynamodb.ts";
import { comparableAnswer } from "./fixtures/dynamodb-answers.ts";
import { startMoto } from "./fixtures/moto.ts";
import { MOTO_DIFFERENCES } from "./fixtures/moto-dynamodb-differences.ts";
import {
  type DynamoDbRequest,
  RANDOM_COMMANDS,
  RANDOM_TABLES,
  randomRequest,
} from "./fixtures/random-dynamodb-requests.ts";
import { type SdkFields, sdkClientAt, sdkClientOf } from "./fixtures/sdk.ts";

const REQUESTS = isLong ? 4000 : 600;

const EXPECTED_OUTCOMES = [
  ...["CreateTable", ...RANDOM_COMMANDS].map((command) => `${command} ok`),
  ...RANDOM_COMMANDS.filter((command) => command !== "DescribeTable").map(
    (command) => `${command} ValidationException`,
  ),
  ...["PutItem", "UpdateItem", "DeleteItem"].map((command) => `${command} ConditionalCheckFailedException`),
  "TransactWriteItems TransactionCanceledException",
  "DescribeTable ResourceNotFoundException",
  "CreateTable ResourceInUseException",
];

test.skipIf(lacksPip)("the service answers random requests of the real SDK as moto does", async () => {
  const server = await startMoto();
  onTestFinished(server.stop);
  const moto = sdkClientAt("dynamodb", server.endpoint);
  onTestFinished(moto.destroy);
  const ours = sdkClientOf("dynamodb", dynamodb({ tables: {} }));

  const outcomes: string[] = [];
  const compare = async (request: DynamoDbRequest, answer: SdkFields): Promise<void> => {
    const place = `request ${outcomes.length} of the seed ${TEST_SEED}: ${JSON.stringify(request)}`;
    expect(answer, place).toEqual(await comparableAnswer(moto, request));
    outcomes.push(`${request.command} ${answer.error ?? "ok"}`);
  };
  const sendToBoth = async (command: string, input: SdkFields): Promise<void> =>
    compare({ command, input }, await comparableAnswer(ours, { command, input }));

  for (const table of [...RANDOM_TABLES, ...RANDOM_TABLES]) await sendToBoth("CreateTable", table);
  const random = new Random(TEST_SEED);
  let leftOut = 0;
  while (outcomes.length < REQUESTS) {
    const request = randomRequest(random);
    const before = structuredClone(ours.state);
    const answer = await comparableAnswer(ours, request);
    const served = { ...request, answer, before, after: ours.state };
    if (Object.values(MOTO_DIFFERENCES).some((shows) => shows(served))) {
      Object.assign(ours.state, before);
      leftOut++;
    } else await compare(request, answer);
  }
  for (const { TableName } of RANDOM_TABLES) await sendToBoth("Scan", { TableName });

  expect([...new Set(outcomes)].sort()).toEqual(EXPECTED_OUTCOMES.toSorted());
  expect(leftOut).toBeLessThan(REQUESTS / 4);
});
