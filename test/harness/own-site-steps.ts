// A territory and its office, each on its own site.
import assert from 'node:assert/strict';
import { followUpWords } from '#label/held/follow-up/messages.ts';
import { sharingWords } from '#label/held/follow-up/sharing.messages.ts';
import { memberWords } from '#network/members/messages.ts';
import { membersPath, ownNetworkPath } from '#network/model/member.rules.ts';
import { territoryWords } from '#network/territory/messages.ts';
import type { SeenPage, Visitor } from './visitor.ts';

/** The office confirms the address that this territory gave. Answers its list, or the refused form. */
export async function confirmAddress(office: Visitor, name: string): Promise<SeenPage> {
  const request = await office.follow(await office.get(`${membersPath}?etat=asked`), name);
  return office.send(request.form(memberWords.addButton));
}

export async function followOfficeAt(lead: Visitor, url: string): Promise<void> {
  const page = await lead.send((await lead.get(ownNetworkPath)).form(territoryWords.follow), { url });
  assert.equal(page.status, 200, page.text);
}

/** The lead agrees to publish the progress of a dossier's commitments: all of them, unless `shared` gives their ids. */
export async function shareProgress(lead: Visitor, dossier: string, shared?: string[]): Promise<SeenPage> {
  return lead.send((await lead.get(`${dossier}/suivi`)).form(sharingWords.publish), shared ? { shared } : {});
}

/** `path` is a commitment's page in a follow-up. */
export async function noteOutcome(
  who: Visitor,
  path: string,
  what: string,
  said: string,
  day: string,
): Promise<void> {
  const evidence = { url: 'https://preuves.example/privee', seen_on: day };
  const page = await who.send((await who.get(path)).form(followUpWords.add), {
    what,
    said,
    happened: day,
    ...evidence,
  });
  assert.equal(page.status, 200, page.text);
}
