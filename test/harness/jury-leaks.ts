import assert from 'node:assert/strict';
import { outbox } from './stored.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** A jury of any kind of call, in which one juror has given a review. */
export interface SecretJury {
  /** Their name, address and id, and what they wrote. */
  readonly reviewer: RegExp;
  /** Another juror of the same application. */
  readonly colleague: {
    readonly visitor: Visitor;
    readonly email: string;
    /** Their list, and their page of that application. */
    readonly pages: readonly string[];
    /** Each address that is not theirs, with one of the same shape that leads nowhere. */
    readonly barred: readonly (readonly [string, string])[];
    /** What they may not read of applications. */
    readonly hidden: RegExp;
  };
  /** The jury's address and one that leads nowhere; `managerPages` follow either. */
  readonly paths: readonly [string, string];
  readonly managerPages: readonly string[];
  /** Signed in, and not the call's manager. */
  readonly outsiders: readonly Visitor[];
  readonly applicant: {
    readonly visitor: Visitor;
    readonly email: string;
    readonly pages: readonly string[];
  };
}

/** The address answers as one that leads nowhere. */
export async function assertAbsent(visitor: Visitor, path: string, nowhere: string): Promise<void> {
  const [seen, absent] = [await visitor.get(path), await visitor.get(nowhere)];
  assert.deepEqual([seen.status, seen.text], [404, absent.withStatus(404).text], path);
}

/** No juror, applicant or other manager reads what is not theirs, in pages, exports, mail, the journal or the API. */
export async function assertNoJuryLeak(world: World, jury: SecretJury): Promise<void> {
  const { reviewer, colleague, applicant, paths } = jury;
  const secrets = new RegExp(`${reviewer.source}|${colleague.hidden.source}`);
  for (const path of colleague.pages) {
    const page = await colleague.visitor.get(path);
    assert.equal(page.status, 200, path);
    assert.doesNotMatch(page.body, secrets, path);
  }
  for (const [path, nowhere] of colleague.barred) await assertAbsent(colleague.visitor, path, nowhere);
  assert.doesNotMatch(JSON.stringify(await outbox(world, { to: colleague.email })), secrets);

  for (const page of jury.managerPages) {
    for (const who of jury.outsiders) await assertAbsent(who, paths[0] + page, paths[1] + page);
    assert.equal((await world.visitor().raw(paths[0] + page)).status, 303, page);
  }
  await assertNothingForApplicant(world, applicant, reviewer);
}

export async function assertNothingForApplicant(
  world: World,
  applicant: SecretJury['applicant'],
  reviewer: RegExp,
): Promise<void> {
  for (const path of [...applicant.pages, '/journal', '/api/v1/applications', '/api/v1/calls'])
    assert.equal(reviewer.exec(await (await applicant.visitor.raw(path)).text())?.[0], undefined, path);
  assert.doesNotMatch(JSON.stringify(await outbox(world, { to: applicant.email })), reviewer);
}
