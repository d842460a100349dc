// Asks a directory's company for a letter, and reads what became of its signatories.

import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { sha256 } from '#kit/base/ids.ts';
import { type Mail, MailError } from '#kit/context/mail.ts';
import { isStored } from '#kit/files/file-store.ts';
import { fileWords } from '#label/candidature/letters/files/messages.ts';
import { pairWords } from '#label/candidature/letters/pairs/messages.ts';
import { requestWords } from '#label/candidature/letters/requests/messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { sqlOn } from './other-file.ts';
import { erasurePath } from './person-steps.ts';
import type { Answers } from './seen-form.ts';
import { outbox, storedRow } from './stored.ts';
import { signedPdf } from './support-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Asks from the team's table. Does nothing if the page leaves the company out. */
export async function askFromTable(world: World, team: Visitor, actorId: string): Promise<void> {
  const { rank } = await storedRow(world, 'register.actor', { id: actorId });
  const page = await team.get(`/territoire/acteurs/selection/soutien?ligne=${rank}`);
  if (page.root.querySelector('[name=summary]'))
    (await team.send(page.form(requestWords.send), { summary: 'Un port.' })).withStatus(200);
}

/** The letter links that wait in the outbox, oldest first. */
export async function mailedLetterLinks(world: World): Promise<{ to: string; link: string }[]> {
  return (await outbox(world)).flatMap(({ to, body }) => {
    const link = /\/lettres\/[\w-]{43}/.exec(body)?.[0];
    return link ? { to, link } : [];
  });
}

export async function linkOpens(world: World, link: string): Promise<boolean> {
  return (await world.visitor().raw(link)).status === 200;
}

/** Sends the PDF form at this path: the team's, or a link's. `mark` tells the file from the others. */
export async function sendLetterPdf(
  sender: Visitor,
  path: string,
  mark: string,
  answers: Answers,
): Promise<SeenPage> {
  const form = (await sender.get(path)).form(fileWords.save);
  return (await sender.send(form, { capacity: 'Direction', files: signedPdf(mark), ...answers })).withStatus(
    200,
  );
}

/** The signatory's name on the version that has this PDF, and whether the file is stored. */
export async function letterWithPdf(
  world: World,
  mark: string,
): Promise<[name: string | null, isStored: boolean]> {
  const hash = sha256(new Uint8Array(await signedPdf(mark).arrayBuffer()));
  const [row] = await sqlOn<{ name: string | null }>(
    world,
    'select name from label.letter join label.letter_signatory on letter_id = id where file_sha256 = $1',
    [hash],
  );
  return [(row ?? assert.fail(`no letter has the PDF ${mark}`)).name, await isStored(world.ctx.files, hash)];
}

export async function recordFiling(lead: Visitor, dossier: string): Promise<void> {
  (await lead.send((await lead.get(`${dossier}/externe/depot`)).form(externalWords.save))).withStatus(200);
}

/** The name of each letter in the first filed zip, by its PDF's mark. */
export async function filedLetterNames(lead: Visitor, dossier: string): Promise<Record<string, string>> {
  const zip = unzipSync(await lead.download(`${dossier}/depots/1/dossier.zip`));
  const letters = Object.entries(zip).filter(([name]) => name.includes('-lettre-'));
  return Object.fromEntries(
    letters.map(([name, bytes]) => [Buffer.from(bytes).toString().trim().split('%').at(-1), name]),
  );
}

export async function openErasure(administrator: Visitor, email: string): Promise<SeenPage> {
  return administrator.get(await erasurePath(administrator, email));
}

/** Gives this answer to each open question of the list that offers it. */
export async function answerAllPairs(team: Visitor, list: SeenPage, choice: string): Promise<SeenPage> {
  const inputs = list.find('region', pairWords.title).root.querySelectorAll(`input[value=${choice}]`);
  const answers = Object.fromEntries(inputs.map((one) => [one.getAttribute('name'), choice]));
  return (await team.send(list.form(pairWords.save), answers)).withStatus(200);
}

/** Sends all that waits, and answers what arrived. The server knows no address that starts with `inconnu`. */
export async function deliverLetterMail(world: World): Promise<(Mail & { link: string })[]> {
  const arrived: Mail[] = [];
  await deliverOutbox(world.ctx, {
    async send(mail) {
      if (mail.to.startsWith('inconnu')) throw new MailError('550 5.1.1 User unknown', 'permanent');
      arrived.push(mail);
    },
  });
  return arrived.flatMap((mail) => {
    const link = /(\/en)?\/lettres\/(propositions\/)?[\w-]{43}/.exec(mail.text)?.[0];
    return link ? { ...mail, link } : [];
  });
}
