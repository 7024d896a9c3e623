/**
 * `muchado/clients`: checks applications as they are shipped. A *client* runs the user's *operations*, which are ordinary async
 * functions, and their requests go to models of *services* such as DynamoDB and S3. Between the two lie the faults of the ADO: a request
 * fails, its reply is lost, or it arrives late. The result is an ordinary `Model`.
 *
 * Start reading at `steps/client-steps.ts`, which says what can happen, and then `client-model.ts`, which builds the model. `hosts` runs
 * the user's code in a process without a network, `services` answers its requests, and `properties.ts` says what must hold.
 *
 * The invariant is that a client is a function of its *history*: its calls, replies and timers so far. So a state holds only the name of
 * each history, and the real code runs once for each. Every replay checks that it repeats the earlier outcomes.
 */

export { clientModel } from "./client-model.ts";
export { ABORTED, type Client, client } from "./hosts/client.ts";
export type { ClientOptions, ClientsView, ClientTests, ClientView, Services } from "./options.ts";
export { adoObject, adoService } from "./services/ado-service.ts";
export type { DynamoDbOptions } from "./services/dynamodb/declared-tables.ts";
export { type DynamoDbView, dynamodb } from "./services/dynamodb/dynamodb.ts";
export { type EtcdKeyView, type EtcdOptions, type EtcdView, etcd } from "./services/etcd/etcd.ts";
export {
  type HttpServiceOptions,
  httpService,
  type IncomingRequest,
  type MethodServiceOptions,
  methodService,
  type OutgoingReply,
} from "./services/own-service.ts";
export { type S3ObjectView, type S3Options, type S3View, s3 } from "./services/s3/s3.ts";
export type { WorkloadCall } from "./steps/client-steps.ts";
