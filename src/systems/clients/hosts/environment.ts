/** The environment of a client. It has nothing of the user's own, so no credentials, and a verdict does not depend on the shell. */

import { devNull } from "node:os";

/** @param home an empty folder */
export const clientEnvironment = (
  home: string,
  given: { readonly [name: string]: string },
): { [name: string]: string } => ({
  HOME: home,
  USERPROFILE: home,
  AWS_REGION: "us-east-1",
  AWS_DEFAULT_REGION: "us-east-1",
  AWS_ACCESS_KEY_ID: "dummy",
  AWS_SECRET_ACCESS_KEY: "dummy",
  AWS_EC2_METADATA_DISABLED: "true",
  AWS_CONFIG_FILE: devNull,
  AWS_SHARED_CREDENTIALS_FILE: devNull,
  ...given,
});
