import type { VNode } from 'preact';
import { agendasOf } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { SlideDeck } from '#kit/pdf/slides.ts';
import { isSameOrganisation } from '#register/public.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { readTalk } from '../slides/deck.component.ts';
import { ownColour } from '../slides/forms.page.ts';
import { slideWords } from '../slides/messages.ts';
import { deckHash } from '../slides/talk.rules.ts';
import { sendNote } from './actions.ts';
import { sentNote } from './documents.component.ts';
import { type DossierNote, loadNote } from './edit.page.tsx';
import { type NoteFacts, readNoteFacts } from './facts.queries.ts';
import { noteRefusals, noteWords } from './messages.ts';
import { isUnanswered } from './owners.rules.ts';
import { type Council, hostedCouncils } from './queries.ts';
import { notePath, type SentNote } from './rules.ts';

/** What an agenda item's note holds. */
const noteLengthMax = 50_000;

interface Sendable extends DossierNote {
  readonly facts: NoteFacts;
  readonly papers: SentNote;
  readonly deck: SlideDeck;
  readonly councils: readonly Council[];
}

export async function loadSendable(visit: Visit): Promise<Sendable> {
  const { candidature, note } = await loadNote(visit);
  const facts = await readNoteFacts(visit.ctx, candidature);
  return {
    candidature,
    note,
    facts,
    papers: sentNote(note, facts),
    deck: (await readTalk(visit.ctx, note, facts, ownColour(visit, candidature))).deck,
    councils: await hostedCouncils(visit.ctx),
  };
}

const back = (_: Visit, { candidature, note }: DossierNote): string => notePath(candidature.slug, note.id);

export const sendingForm: DeclaredForm<Sendable> = fieldForm({
  load: loadSendable,
  fields: (_, { councils }) => ({
    council: ask.one(noteWords.recipient, councils, ({ id, name }) => ({ value: id, label: name }), {
      kind: 'radio',
    }),
    slides: ask.tick(slideWords.send, { hint: slideWords.sendHint }),
    seen: ask.hidden(),
    seenSlides: ask.hidden(),
  }),
  form: (visit, sendable) => {
    const { note, papers, councils } = sendable;
    const w = inLang(noteWords, visit.lang);
    const isMeant = ({ id, name }: Council): boolean =>
      note.councilId ? id === note.councilId : isSameOrganisation(name, note.council);
    return {
      path: `${back(visit, sendable)}/envoi`,
      hidden: { seen: sha256(papers.note), seenSlides: deckHash(sendable.deck) },
      saved: { council: councils.find(isMeant), slides: !note.sent || note.sent.deck !== undefined },
      intro: note.sent ? w.changed : w.sendHint,
      button: note.sent ? w.sendAgain : w.send,
    };
  },
  mails: { to: noteWords.clerks },
  act: async ({ ctx, site }, { candidature, note, papers, deck }, { values, key }) => {
    if (values.seen !== sha256(papers.note)) return refuse('NOTE_CHANGED' as const);
    if (values.slides && values.seenSlides !== deckHash(deck)) return refuse('NOTE_CHANGED' as const);
    if (papers.note.length > noteLengthMax) return refuse('NOTE_TOO_LONG' as const);
    const mayLackPledges = note.otherOwners
      .filter(isUnanswered)
      .some(({ name, answer }) => answer === 'doubtful' || isSameOrganisation(name, values.council.name));
    if (mayLackPledges) return refuse('OWNER_DOUBTFUL' as const);
    const to = { councilId: values.council.id, papers: values.slides ? { ...papers, deck } : papers };
    return sendNote(ctx, candidature.id, { id: note.id, to, once: key, publicUrl: site.publicUrl });
  },
  refusals: noteRefusals,
  back: (visit, sendable) => back(visit, sendable),
});

export const cancellingForm: DeclaredForm<DossierNote> = fieldForm({
  load: loadNote,
  form: (visit, thing) => ({
    path: `${back(visit, thing)}/envoi/annulation`,
    button: { label: noteWords.cancel[visit.lang], kind: 'quiet' },
    beside: <small class="muted">{noteWords.removeHint[visit.lang]}</small>,
  }),
  act: ({ ctx }, { candidature, note }, { once }) =>
    sendNote(ctx, candidature.id, { id: note.id, to: null, once }),
  refusals: noteRefusals,
  back,
});

/** The sources name the day on which they were read, which is no change. */
function withoutSources({ note }: SentNote): string | undefined {
  return note.split('\n# Sources\n')[0];
}

/** Where the sending stands, and what the reader can do next. An agenda being prepared is the clerk's alone. */
export async function sendingPart(visit: Visit, sendable: Sendable): Promise<VNode> {
  const { ctx, lang, viewer } = visit;
  const { candidature, note, papers, councils } = sendable;
  const w = inLang(noteWords, lang);
  if (councils.length === 0) return <p>{w.sendYourself}</p>;
  const convened = (await agendasOf(ctx, [`label/candidature/${candidature.id}`]))
    .map(({ sitting }) => sitting)
    .find(({ organisationId, state }) => organisationId === note.councilId && state === 'convened');
  if (convened?.plannedAt) return <p>{w.convened(formatDay(convened.plannedAt, lang))}</p>;
  const isLead = may(viewer, labelPermissions, 'candidature.lend');
  const isCurrent = note.sent !== null && withoutSources(note.sent) === withoutSources(papers);
  const hasSlides = note.sent?.deck !== undefined && deckHash(note.sent.deck) === deckHash(sendable.deck);
  const recipient = councils.find(({ id }) => id === note.councilId)?.name ?? note.council;
  return (
    <>
      {note.sentAt && <p>{w.sent(recipient, formatDay(note.sentAt, lang))}</p>}
      {!isCurrent && (isLead ? <sendingForm.Form visit={visit} thing={sendable} /> : <p>{w.leadSends}</p>)}
      {isCurrent && !hasSlides && isLead && (
        <sendingForm.Form visit={visit} thing={sendable} intro={slideWords.notSent[lang]} />
      )}
      {note.sent && isLead && <cancellingForm.Form visit={visit} thing={sendable} />}
    </>
  );
}
