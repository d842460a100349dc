import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import pg from 'pg';
import { exampleId } from '#kit/base/ids.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import type { Visitor } from '../harness/visitor.ts';
import type { OwnServer } from '../postgres/own-server.ts';

export interface TrafficReport {
  readonly acknowledged: number;
  readonly sentAgain: number;
  readonly statuses: ReadonlyMap<number, number>;
  readonly slowest503Ms: number;
}

export async function signedInAsLead(url: string): Promise<Visitor> {
  const lead = visitorAt(url);
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  return lead;
}

export function postFields(title: string, body = 'Un texte.'): Record<string, string> {
  return {
    titleFr: title,
    titleEn: title,
    bodyFr: body,
    bodyEn: 'A text.',
    publish: 'yes',
    once: randomUUID(),
  };
}

export async function until(isDone: () => boolean | Promise<boolean>): Promise<void> {
  for (let turn = 0; !(await isDone()); turn += 1) {
    assert.ok(turn < 3_000, 'it never happened');
    await wait(20);
  }
}

/**
 * Runs each outage while three people publish posts, sending again what got a 503, and two read. Throws unless every
 * answer is a success or a 503 with `Retry-After`, and every acknowledged post is stored once.
 */
export async function underTraffic(
  url: string,
  server: OwnServer,
  outages: readonly (() => Promise<void>)[],
): Promise<TrafficReport> {
  const lead = await signedInAsLead(url);
  const report = { acknowledged: 0, sentAgain: 0, statuses: new Map<number, number>(), slowest503Ms: 0 };
  const prefix = randomUUID().slice(0, 8);
  let ended = false;
  const isAnswered = async (path: string, init?: RequestInit): Promise<boolean> => {
    const began = performance.now();
    const response = await lead.raw(path, init);
    await response.arrayBuffer();
    report.statuses.set(response.status, (report.statuses.get(response.status) ?? 0) + 1);
    if (response.status === (init ? 303 : 200)) return true;
    assert.deepEqual([response.status, response.headers.get('retry-after')], [503, '5'], path);
    report.slowest503Ms = Math.max(report.slowest503Ms, performance.now() - began);
    await wait(50);
    return false;
  };
  const write = async (): Promise<void> => {
    while (!ended) {
      const body = new URLSearchParams(postFields(`${prefix} ${randomUUID()}`));
      while (!(await isAnswered('/actualites/nouvelle', { method: 'POST', body }))) report.sentAgain += 1;
      report.acknowledged += 1;
    }
  };
  const read = async (): Promise<void> => {
    while (!ended) await isAnswered('/journal');
  };
  const recovered = (from = report.acknowledged): Promise<void> =>
    until(() => ended || report.acknowledged > from + 5);
  const disturb = async (): Promise<void> => {
    for (const outage of outages) await recovered().then(outage);
    await recovered();
  };
  const end = (): void => {
    ended = true;
  };
  await Promise.all([write(), write(), write(), read(), read(), disturb()].map((one) => one.finally(end)));

  const client = new pg.Client(server.url);
  await client.connect();
  const { rowCount } = await client.query('select from site.post where slug like $1', [`${prefix}-%`]);
  await client.end();
  assert.equal(rowCount, report.acknowledged);
  const verdict = await lead.raw('/journal/verification?format=json');
  assert.equal(((await verdict.json()) as { intact: boolean }).intact, true);
  return report;
}

/** Restarts of the server: orderly ones and crashes in turn. */
export function restarts(server: OwnServer, count: number): (() => Promise<void>)[] {
  return Array.from({ length: count }, (_, rank) => async () => {
    await server.stop(rank % 2 === 0 ? 'fast' : 'immediate');
    await server.start();
  });
}
