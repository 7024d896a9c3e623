/** Candidates in an election of etcd3. Each campaigns with its own name. */

import { setTimeout as sleep } from "node:timers/promises";
import { type Campaign, Etcd3 } from "etcd3";
import { client } from "muchado/clients";

const etcd = new Etcd3();
const election = etcd.election("leader");
const name = `c${client.id}`;

const PATIENCE_MILLISECONDS = 5000;
const POLL_MILLISECONDS = 2000;
const STAY_MILLISECONDS = 5000;

/** What any other user of the cluster might do. */
export async function writeElsewhere(): Promise<void> {
  await etcd.put("elsewhere").value("");
}

/** As a set-up, this leaves a leader that has died, and whose lease has yet to expire. */
export async function becomeLeader(): Promise<void> {
  await election.campaign("former leader").wait();
}

export const takeTurn = () => leadOnce((campaign) => campaign.wait());

/** The precaution against `etcd3/nobody-elected`: a candidate that waits also asks from time to time who leads. */
export const takeTurnAndAsk = () =>
  leadOnce((campaign, signal) => Promise.race([campaign.wait(), askUntilLeader(signal)]));

async function askUntilLeader(signal: AbortSignal): Promise<void> {
  do await sleep(POLL_MILLISECONDS, undefined, { signal });
  while ((await election.leader()) !== name);
}

/** Resigns as soon as it is elected, or has lost its patience. */
async function leadOnce(elected: (campaign: Campaign, signal: AbortSignal) => Promise<unknown>) {
  const campaign = election.campaign(name);
  const waiting = new AbortController();
  const { signal } = waiting;
  try {
    const patience = sleep(PATIENCE_MILLISECONDS, false, { signal });
    client.notes.wasElected = await Promise.race([elected(campaign, signal).then(() => true), patience]);
  } finally {
    waiting.abort();
    await campaign.resign();
  }
}

export const stayAWhile = () => stayThenResign(() => {});

/** The precaution against `etcd3/elected-after-resign`. */
export const stayAndStopListening = () =>
  stayThenResign((campaign) => campaign.removeAllListeners("elected"));

/** Resigns after a while, as a process does that shuts down, whether or not it has been elected. */
async function stayThenResign(beforeResigning: (campaign: Campaign) => void): Promise<void> {
  const campaign = election.campaign(name);
  campaign.on("elected", () => (client.notes.leads = true));
  campaign.on("error", () => (client.notes.leads = false));
  await sleep(STAY_MILLISECONDS);
  client.notes.leads = false;
  beforeResigning(campaign);
  await campaign.resign();
}
