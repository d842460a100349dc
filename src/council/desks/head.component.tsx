import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Tab } from '#kit/ui/page-head.tsx';
import { QuorumMeter } from '../attendance/quorum.component.tsx';
import { CancelledNotice } from '../convocations/cancellation.component.tsx';
import { councilPermissions } from '../core/permissions.ts';
import { profileWords } from '../law/profile.messages.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import { recordWords } from '../minutes/messages.ts';
import { councilWords } from '../model/messages.ts';
import { type SittingNow, seatOf } from '../model/sitting.rules.ts';
import { sittingIsOver, sittingStates } from '../model/sitting-state.rules.ts';
import { isSubstituteOf } from '../model/substitute.rules.ts';
import { nominationWords } from '../nominations/messages.ts';
import { isActingChair } from '../sittings/conduct.rules.ts';
import { correctionsPath, isCorrectable } from '../sittings/corrections.rules.ts';
import { voiceWords } from '../sittings/voices.messages.ts';

/** The head of each desk of a sitting: what it is, where it stands, and its quorum. */
export function SittingHead({ visit, sitting, title }: { visit: Visit; sitting: SittingNow; title: string }) {
  const { lang } = visit;
  const w = inLang(councilWords, lang);
  const state = sittingStates.states[sitting.state][lang];
  return (
    <>
      <header class="sitting-head">
        <div>
          <p class="page-kicker">
            {sitting.standing === 'rehearsal' ? w.rehearsal : w.realSitting}
            {sitting.standing === 'real' && sitting.members === 'fictitious' && `, ${w.fictitious}`}
          </p>
          <h1>{title}</h1>
          <p class="sitting-place">
            {sitting.assembly.name}, {w.inOffice(sitting.seats.length)}
            {lang === 'fr' ? '\u00a0; ' : '; '}
            {sitting.plannedAt ? formatInstant(sitting.plannedAt, lang) : noDate(sitting, w)}
          </p>
          <p>
            {w.stateLabel}
            {lang === 'fr' ? '\u00a0: ' : ': '}
            <span class="badge" data-tone={sittingTones[sitting.state]}>
              {state}
            </span>{' '}
            <a href={visit.href(visit.path + visit.url.search)} class="no-print">
              {w.refresh}
            </a>{' '}
            {!sittingIsOver(sitting.state) && <small class="muted">{w.readAt(visit.ctx.now())}</small>}
          </p>
          <p class="no-print">
            <a href={visit.href(`/conseil/regles?assemblee=${sitting.assembly.slug}`)}>
              {profileWords.title[lang]}
            </a>
          </p>
        </div>
        {sitting.state !== 'cancelled' && <QuorumMeter lang={lang} sitting={sitting} />}
      </header>
      <CancelledNotice visit={visit} sitting={sitting} />
    </>
  );
}

/** The mark of each state, the same wherever a sitting is named. */
export const sittingTones = {
  drafted: 'todo',
  convened: 'todo',
  opened: 'info',
  suspended: 'warning',
  closed: undefined,
  cancelled: 'error',
} as const;

export function noDate(sitting: SittingNow, w: { noDate: string; unknownDate: string }): string {
  return sitting.standing === 'rehearsal' ? w.noDate : w.unknownDate;
}

/** The pages of a sitting that this person may open, and the two that everybody may. */
export function deskTabs(visit: Visit, sitting: SittingNow): Tab[] {
  const w = inLang(councilWords, visit.lang);
  const base = `/conseil/seances/${sitting.slug}`;
  const mine = (verb: keyof typeof councilPermissions) =>
    mayWithAny(visit.viewer, councilPermissions, verb, sitting.assembly.organisationId);
  const seat = seatOf(sitting, visit.viewer.personId);
  const substitute = seat !== null && isSubstituteOf(seat, visit.viewer.personId);
  const begun = !['drafted', 'convened', 'cancelled'].includes(sitting.state);
  const isOpen = sitting.assembly.openTo === 'everybody';
  const links = [
    { path: base, label: isOpen ? w.publicPage : w.sittingPage, shown: true },
    { path: `${base}/ecran`, label: w.hallScreen, shown: true },
    {
      path: `${base}/bureau`,
      label: w.chairDesk,
      shown: mine('chair_desk.keep') || isActingChair(sitting, visit.viewer),
    },
    { path: `${base}/secretariat`, label: w.secretariat, shown: mine('presence.note') },
    { path: `${base}/pouvoirs`, label: voiceWords.title[visit.lang], shown: mine('presence.note') },
    {
      path: `${base}/convocation`,
      label: w.convocation,
      shown: mine('sitting.conduct') && sitting.convocation !== null,
    },
    {
      path: `${base}/ma-convocation`,
      label: w.ownConvocation,
      // A substitute receives a copy, to which there is nothing to answer.
      shown: mine('seat.take') && sitting.convocation !== null && seat !== null && !substitute,
    },
    // Nothing to record before the opening; the page of the sitting has these two in its own section.
    {
      path: `${base}/secretaires`,
      label: recordWords.secretaries[visit.lang],
      shown: begun && visit.path !== base && mine('sitting.conduct'),
    },
    {
      path: `${base}/proces-verbal`,
      label: recordWords.draftMinutes[visit.lang],
      shown: begun && visit.path !== base && mine('sitting.conduct'),
    },
    {
      path: correctionsPath(sitting.slug),
      label: mentionWords.link[visit.lang],
      shown: visit.path !== base && isCorrectable(sitting) && mine('presence.note'),
    },
    {
      path: `${base}/nominations`,
      label: nominationWords.title[visit.lang],
      shown: mine('presence.note'),
    },
    { path: `${base}/ma-place`, label: w.ownSeat, shown: mine('seat.take') },
  ];
  return links.filter((link) => link.shown);
}

/** One quiet line, the same on each desk, so that what is to be done now is what stands out. */
export function DeskLinks({ visit, sitting }: { visit: Visit; sitting: SittingNow }) {
  return (
    <nav aria-label={councilWords.desks[visit.lang]} class="desk-nav">
      <ul>
        {deskTabs(visit, sitting).map((link) => (
          <li key={link.path}>
            <a href={visit.href(link.path)} aria-current={link.path === visit.path ? 'page' : undefined}>
              {link.label}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}
