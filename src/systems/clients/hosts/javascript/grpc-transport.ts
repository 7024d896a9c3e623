/**
 * Gives `@grpc/grpc-js` a channel in memory, which resolves no name and opens no socket. All that lies above it is real: gRPC's
 * streams, interceptors and serializers, and the retries of a package such as `etcd3`.
 *
 * Each message becomes a request to the service and method of its path, in the form that `services/etcd/messages.ts` describes.
 */

import { createRequire } from "node:module";
import { getOrCreate } from "../../../../base/get-or-create.ts";
import { replaceProperties } from "../../../nodes/hosts/javascript/world/world.ts";
import { type GrpcCallContext, type GrpcMethod, MemoryCall } from "./grpc-call.ts";

type LoaderOptions = { readonly [name: string]: unknown };
type PackageDefinition = { readonly [name: string]: { readonly [member: string]: unknown } };

export interface ProtoLoader {
  loadSync(files: string | readonly string[], options?: LoaderOptions): PackageDefinition;
}

/**
 * Replaces the channels of each `@grpc/grpc-js` among the shared packages. Call it before anything else takes their exports.
 * @param files the paths of the shared packages' files
 */
export function replaceGrpcChannels(
  files: readonly string[],
  { send, refuse }: Pick<GrpcCallContext, "send" | "refuse">,
): void {
  const methods = new Map<string, GrpcMethod>();
  for (const file of files) {
    const require = createRequire(file);
    if (/[\\/]@grpc[\\/]proto-loader[\\/]build[\\/]src[\\/]index\.js$/.test(file))
      rememberDefinitions(require(file), methods);
    if (!/[\\/]@grpc[\\/]grpc-js[\\/]build[\\/]src[\\/]index\.js$/.test(file)) continue;
    const context = { send, refuse, methods, Metadata: require(file).Metadata };
    class ChannelImplementation extends MemoryChannel {
      constructor(target: string) {
        super(target, context);
      }
    }
    replaceProperties(require("./channel.js"), { ChannelImplementation });
  }
}

/** Each client loads its `.proto` files anew, which would take longer than all else that it does.  @param methods gets theirs */
function rememberDefinitions(loader: ProtoLoader, methods: Map<string, GrpcMethod>): void {
  const original = { ...loader };
  const known = new Map<string, PackageDefinition>();
  const loadSync: ProtoLoader["loadSync"] = (files, options = {}) => {
    const named = (_: string, value: unknown): unknown => (typeof value === "function" ? value.name : value);
    return getOrCreate(known, JSON.stringify([files, options], named), () => {
      for (const [path, method] of loadGrpcMethods(original, files, options)) methods.set(path, method);
      return original.loadSync(files, options);
    });
  };
  replaceProperties(loader, { loadSync });
}

/** The methods of `.proto` files by their paths. Their messages are plain data, whatever options the client has given to the loader. */
export function loadGrpcMethods(
  loader: ProtoLoader,
  files: string | readonly string[],
  { includeDirs }: LoaderOptions = {},
): Map<string, GrpcMethod> {
  const definition = loader.loadSync(files, { includeDirs, keepCase: true, longs: String, bytes: String });
  const services = Object.values(definition).filter((one) => !("format" in one));
  const methods = services.flatMap((service) => Object.values(service) as GrpcMethod[]);
  return new Map(methods.map((method) => [method.path, method]));
}

/** Two of gRPC's states of a channel. */
const READY = 2;
const SHUTDOWN = 4;

/** A channel that is always connected. As in gRPC, calls that have begun go on when it is closed. */
export class MemoryChannel {
  readonly #target: string;
  readonly #context: GrpcCallContext;
  #isClosed = false;

  constructor(target: string, context: GrpcCallContext) {
    this.#target = target;
    this.#context = context;
  }

  createCall(path: string): MemoryCall {
    if (this.#isClosed) throw new Error("Channel has been shut down");
    return new MemoryCall(path, this.#context);
  }

  close(): void {
    this.#isClosed = true;
  }

  getTarget(): string {
    return this.#target;
  }

  getConnectivityState(): number {
    return this.#isClosed ? SHUTDOWN : READY;
  }

  watchConnectivityState(): void {}
}
