import { addressIn } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { aboutLink, addMessages, newLink, storeLinks } from '#people/writes.ts';
import { jurorPath } from '../model/call.rules.ts';
import {
  activeJurors,
  isPending,
  type Juror,
  type JurorAssignment,
  type Jury,
  keyOf,
  pairOf,
  tasksByJuror,
} from '../model/jury.rules.ts';
import { addAssignments, closeAssignments } from '../reviews/pairs.writes.ts';
import { jurorLinkKind } from './link-kind.rules.ts';
import { type IssuedLink, jurorMail, jurorTopicName, type MailKind } from './mail.rules.ts';
import { type PlanMode, planOf } from './plan.rules.ts';

export interface Moment {
  readonly at: Date;
  /** Null while the example is loaded, which writes to nobody. */
  readonly publicUrl: string | null;
  /** The manager who causes the mail: it names them, and they get the replies. */
  readonly sender?: Viewer;
}

/** A new link for each of these jurors who has an address. */
export async function issueLinks(tx: Tx, at: Date, jurors: readonly Juror[]): Promise<IssuedLink[]> {
  const links = jurors.flatMap(({ id, name, email }) =>
    email === null ? [] : [{ id, name, email, link: newLink(jurorLinkKind, at) }],
  );
  await storeLinks(
    tx,
    links.map(({ id, link }) => ({ link, juror_id: id })),
  );
  return links.map(({ link, ...juror }) => ({
    ...juror,
    token: link.secret,
    hash: link.hash,
    expiresAt: link.expiresAt,
  }));
}

/** What a juror's mail announces: their seat, and the day by which to score. */
export function jurorKey({ id }: Pick<Juror, 'id'>): string {
  return `jury/juror/${id}`;
}

/** Mails each of these jurors a new link. Their earlier links keep working until they expire. */
export async function mailJurors(
  tx: Tx,
  { at, publicUrl, sender }: Moment,
  jury: Jury,
  kind: MailKind,
  jurors: readonly Juror[],
): Promise<void> {
  if (publicUrl === null || jurors.length === 0) return;
  const sent = await issueLinks(tx, at, jurors);
  const tasksOf = tasksByJuror(jury);
  const { call, panel } = jury;
  const from = sender?.acting ? { mandateId: sender.acting.id } : call.office;
  const signature = [sender?.name, sender?.acting?.organisationName].filter(Boolean).join('\n');
  const messages = sent.map(({ id, email, token, hash, expiresAt }) => {
    const pending = panel.closedAt ? 0 : tasksOf(id).filter(isPending).length;
    const facts = { title: call.title, signature, pending, dueOn: panel.closedAt ? null : panel.dueOn };
    const mail = translatedMail((lang) =>
      jurorMail(kind, { ...facts, url: publicUrl + addressIn(lang, jurorPath(token)) }, lang),
    );
    const asksReviews = (kind === 'reminder' || kind === 'assigned') && pending > 0;
    const about = [
      aboutLink({ kind: jurorLinkKind, hash }),
      mailAbout({ name: jurorTopicName }, id, asksReviews ? String(pending) : null),
    ];
    return {
      ...mail,
      recipient: email,
      from,
      about,
      announces: [jurorKey({ id })],
      usefulUntil: expiresAt,
      at,
    };
  });
  await addMessages(tx, messages);
}

/**
 * Stores the assignments that a locked jury's settings call for, and answers the jury as it then is. A juror who had nothing
 * left to score in `before`, and now has, is told.
 */
export async function updateAssignments(
  tx: Tx,
  moment: Moment,
  jury: Jury,
  mode: PlanMode = 'complete',
  before: Jury = jury,
): Promise<Jury> {
  const { at } = moment;
  const plan = planOf(jury, mode);
  const known = new Map(jury.assignments.map((one) => [keyOf(one), one]));
  const added = plan.added.map(({ dossier: applicationId, expert: jurorId }): JurorAssignment => {
    const fresh = { id: newId(at), jurorId, applicationId, byHand: false, givenAt: null, lines: [] };
    return { ...(known.get(keyOf(fresh)) ?? fresh), endedAt: null };
  });
  await closeAssignments(tx, 'jury', plan.endedIds, at);
  await addAssignments(
    tx,
    'jury',
    added.map((one) => ({ ...pairOf(one), id: one.id, by_hand: false })),
    at,
  );
  const ended = new Set(plan.endedIds);
  for (const one of added) known.set(keyOf(one), one);
  const assignments = [...known.values()].map((one) => (ended.has(one.id) ? { ...one, endedAt: at } : one));
  const after = { ...jury, assignments };
  const [had, has] = [tasksByJuror(before), tasksByJuror(after)];
  const wasSeated = new Set(activeJurors(before).map((one) => one.id));
  const told = activeJurors(jury).filter(
    ({ id, promisedAt }) =>
      promisedAt && wasSeated.has(id) && !had(id).some(isPending) && has(id).some(isPending),
  );
  if (jury.panel.closedAt === null) await mailJurors(tx, moment, after, 'assigned', told);
  return after;
}
