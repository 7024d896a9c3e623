/** What the host of JavaScript clients and its processes tell each other besides the protocol. */

import type { WriteFailure } from "../../../../base/write-error.ts";
import { packageFolderOf } from "../../../../modelling/model/bundling/manifest.ts";
import type { ClientCodeOptions } from "../client-host.ts";

/** What each process reads from the file that its argument names. */
export interface ClientProcessSetup extends ClientCodeOptions {
  /** A temporary folder with the bundle. */
  readonly folder: string;
  /** A further folder `node_modules` to take packages from. */
  readonly installed: string | undefined;
}

/** What the process that bundles the code prints. */
export type ClientBuildOutput =
  | { readonly problem: string }
  | { readonly unwritten: WriteFailure }
  | { readonly digest: string; readonly files: readonly string[] };

/** The bundle is one function, and each client evaluates it anew. It gets this object as `$host`. */
export interface BundleHost {
  /** Gives a module that all clients share: one of Node's, or a package by the path of its file. */
  load(name: string): unknown;
  /** What the bundle has in place of `muchado/clients`. */
  readonly api: object;
  /** Takes the exports of the user's file. */
  onLoaded(exports: { readonly [name: string]: unknown }): void;
  /** Is called as each turn of a loop with an `await` begins.  @param loop is the same for the turns of one execution of the loop */
  onTurn(loop: object, variables: readonly (() => unknown)[]): void;
}

/** Whether a file is part of an installed package. The code itself may lie in one, as that of the bundled targets does. */
export const isFileOfPackage = (file: string, { code }: Pick<ClientProcessSetup, "code">): boolean =>
  ![undefined, packageFolderOf(code)].includes(packageFolderOf(file));

/** The file in the setup's folder that lists the paths of the shared packages' files. */
export const SHARED_FILES_NAME = "shared.json";

/** The packages of the SDKs. They are too large to evaluate for each client, and keep nothing that matters outside their objects. */
const SDK_PACKAGES = String.raw`(?:@aws-sdk|@smithy|@aws-crypto|@aws|@grpc|aws-sdk|protobufjs)(?:[\\/]|$)`;
export const SDK_IMPORT = new RegExp(`^${SDK_PACKAGES}`);
export const SDK_FILE = new RegExp(String.raw`node_modules[\\/]${SDK_PACKAGES}`);
