import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { addedByTexts } from '../files/added-by.component.ts';
import { fileWords } from '../files/messages.ts';
import { AlsoSupports } from '../letter.component.tsx';
import type { LetterState } from '../letter.rules.ts';
import { letterRefusals, letterWords } from '../messages.ts';
import { lettersPath } from '../paths.rules.ts';
import { refusalWords } from '../refusals/messages.ts';
import { alsoSupported } from '../supporters/queries.ts';
import type { Requests } from './forms.page.ts';
import { requestWords } from './messages.ts';
import { mayReaddress, reminder, revocation } from './row-forms.page.ts';
import { isUnsigned, keptInsteadOf, type TeamLetter } from './rules.ts';

const tones: Readonly<Record<LetterState, string>> = {
  awaited: 'todo',
  invited: 'todo',
  opened: 'info',
  signed: 'success',
  expired: 'warning',
  undelivered: 'error',
  declined: 'blank',
  offered: 'warning',
  answered: 'success',
  revoked: 'blank',
};

/** Those that need the team come first, then the letters. Withdrawn ones come last. */
const ranks: Readonly<Partial<Record<LetterState, number>>> = {
  undelivered: -3,
  offered: -2,
  signed: -1,
  declined: 1,
  answered: 2,
  revoked: 3,
};

/** Every request, where it stands and what the team may do about it. */
export async function requestTable(visit: Visit, requests: Requests): Promise<VNode> {
  const { ctx, lang, site } = visit;
  const w = inLang(letterWords, lang);
  const { candidature, letters } = requests;
  const addedBy = await addedByTexts(visit, candidature.id, letters);
  const elsewhere = await alsoSupported(
    ctx,
    candidature.id,
    letters.map((one) => one.structureName),
  );
  return (
    <DataTable
      caption={w.title}
      id="letters-caption"
      note={elsewhere.size > 0 ? w.elsewhereHint : undefined}
      rows={letters.toSorted((a, b) => (ranks[a.state] ?? 0) - (ranks[b.state] ?? 0))}
      rowAttributes={(letter) => ({ id: `lettre-${letter.invitationId}` })}
      columns={[
        { head: w.structure, cell: (letter) => <Supporter lang={lang} letter={letter} /> },
        {
          head: w.state,
          cell: ({ state }) => (
            <span class="badge" data-tone={tones[state]}>
              {w[state === 'invited' && site.mail === 'none' ? 'awaited' : state]}
            </span>
          ),
        },
        {
          head: w.since,
          cell: ({ since }) => <time datetime={since.toISOString()}>{formatDay(since, lang)}</time>,
        },
        {
          head: w.details,
          cell: (letter) =>
            letter.state === 'signed'
              ? letterDetail(lang, letter, addedBy(letter))
              : requestDetail(visit, letter, requests),
        },
        elsewhere.size > 0 && {
          head: w.elsewhere,
          cell: ({ structureName }) => {
            const also = elsewhere.get(structureName);
            return also ? <AlsoSupports visit={visit} also={also} /> : w.elsewhereNone;
          },
        },
        { head: w.actions, cell: (letter) => <RowActions {...{ visit, requests, letter }} /> },
      ]}
    />
  );
}

function Supporter({ lang, letter }: { lang: Lang; letter: TeamLetter }): VNode {
  const { structureName, email, signatoryEmail } = letter;
  return (
    <>
      {structureName}
      {email && <p class="muted">{email}</p>}
      {signatoryEmail && signatoryEmail !== email && (
        <p class="muted">{fileWords.signatory[lang](signatoryEmail)}</p>
      )}
    </>
  );
}

function letterDetail(lang: Lang, { isPdf, consent, hasPledge }: TeamLetter, addedBy: string | null): string {
  const origin = addedBy ?? (isPdf && fileWords.bySignatory[lang]);
  const isUnnamed = consent === 'refused' || consent === 'unknown';
  return [origin, hasPledge && requestWords.withPledge[lang], isUnnamed && requestWords.unnamed[lang]]
    .filter(Boolean)
    .join('. ');
}

function requestDetail(
  { lang, site }: Visit,
  request: TeamLetter,
  { letters, recipients }: Requests,
): string | undefined {
  const w = inLang(requestWords, lang);
  const { state, declinedBy, remindedAt, answerId } = request;
  const answer = answerId && letters.find((one) => one.invitationId === answerId);
  if (answer) return w.answeredBy(answer.structureName);
  if (state === 'revoked') return keptInsteadOf(request, letters) && w.cameTwice;
  if (state === 'offered') return letterRefusals['LETTER_OFFERED']?.[lang];
  if (declinedBy) return refusalWords[declinedBy][lang];
  if (site.mail === 'none') return '';
  const obstacle = recipients.get(request.invitationId)?.obstacle;
  const reasons = [state === 'undelivered' && w.notArrived, obstacle && letterRefusals[obstacle]?.[lang]];
  if (reasons.some(Boolean)) return reasons.filter(Boolean).join(' ');
  if (state === 'awaited') return w.notSent;
  return remindedAt ? w.remindedOn(formatDay(remindedAt, lang)) : '';
}

function RowActions({
  visit,
  requests,
  letter,
}: {
  visit: Visit;
  requests: Requests;
  letter: TeamLetter;
}): VNode {
  const { lang, site } = visit;
  const { invitationId, structureName, state, answerId } = letter;
  const { slug } = requests.candidature;
  const isOpen = mayStillChange(requests.candidature.state);
  const mayMail = isOpen && site.mail !== 'none';
  const recipient = requests.recipients.get(invitationId);
  const row = { visit, thing: { slug, invitationId }, about: structureName };
  const link = (path: string, label: Said): VNode => (
    <a href={visit.href(`${lettersPath(slug)}/${path}`)}>
      {label[lang]}
      <span class="visually-hidden">{letterWords.forStructure[lang](structureName)}</span>
    </a>
  );
  const label = state === 'awaited' || state === 'undelivered' ? requestWords.sendNow : letterWords.remind;
  return (
    <div class="row">
      {(letter.version > 0 || answerId) && link(answerId ?? invitationId, letterWords.read)}
      {isOpen && isUnsigned(letter) && !answerId && link(`${invitationId}/pdf`, fileWords.addHere)}
      {mayMail && recipient?.email && (
        <reminder.Form {...row} mails={null} button={{ label: label[lang], kind: 'quiet' }} />
      )}
      {mayMail &&
        mayReaddress(letter) &&
        recipient?.obstacle !== 'ORGANISATION_CLOSED' &&
        link(`${invitationId}/adresse`, requestWords.otherAddress)}
      {isOpen && state !== 'revoked' && <revocation.Form {...row} />}
    </div>
  );
}
