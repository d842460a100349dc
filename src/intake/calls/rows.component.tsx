import type { VNode } from 'preact';
import { addressIn, type Lang, untranslated } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { closingText } from '../closing/rules.ts';
import type { ManagedCalls } from './kind.rules.ts';
import { callPageWords as words } from './messages.ts';
import {
  allCallsPath,
  type CallOfKind,
  type CallPhase,
  callOrigin,
  type ListedCall,
  phaseNames,
} from './rules.ts';

const tones: Readonly<Partial<Record<CallPhase, string>>> = {
  open: 'success',
  to_come: 'info',
  draft: 'todo',
};

export function PhaseBadge({ lang, phase }: { readonly lang: Lang; readonly phase: CallPhase }): VNode {
  return (
    <span class="badge" data-tone={tones[phase]}>
      {phaseNames[phase][lang]}
    </span>
  );
}

/** The date that matters in the call's phase. */
export function keyDate(call: ListedCall, lang: Lang): string | null {
  const { phase, isKeptOpen, opensOn, closesOn, closesAt } = call;
  if (isKeptOpen) return words.keptOpen[lang];
  if (phase === 'to_come' && opensOn) return words.opensOn[lang](formatPartialDate(opensOn, lang));
  if (closesOn) return words.closesOn[lang](closingText({ closesOn, closesAt }, lang));
  return phase === 'open' ? words.noDeadline[lang] : null;
}

interface RowsProps {
  readonly visit: Visit;
  readonly calls: readonly CallOfKind[];
  readonly applications?: ManagedCalls['applications'];
}

/** A call may be on another site than the page, so its links take no prefix from the request. */
export function CallRows({ visit: { lang }, calls, applications }: RowsProps): VNode {
  return (
    <ul class="call-rows">
      {calls.map((call) => {
        const filed = applications?.get(call.path);
        const isMarked = call.title[lang].toLowerCase().endsWith(`(${words.rehearsal[lang].toLowerCase()})`);
        return (
          <li key={call.path}>
            <div>
              <a class="call-title" href={addressIn(lang, call.path)} lang={untranslated(call.title, lang)}>
                {call.title[lang]}
              </a>
              <p>
                {callOrigin(call, lang)}
                {call.isRehearsal && !isMarked && ` · ${words.rehearsal[lang]}`}
              </p>
            </div>
            {filed && <a href={addressIn(lang, filed.path)}>{words.count[lang](filed.count)}</a>}
            <p class="call-state">
              <PhaseBadge lang={lang} phase={call.phase} /> <span>{keyDate(call, lang)}</span>
            </p>
          </li>
        );
      })}
    </ul>
  );
}

const shownAtHome = 5;

/** For a site's home page. Nothing while no call is open. */
export function OpenCalls({ visit, calls }: Omit<RowsProps, 'applications'>): VNode | null {
  if (calls.length === 0) return null;
  return (
    <section class="page-section home-section" data-kind="calls" aria-labelledby="open-calls">
      <header>
        <h2 id="open-calls">{words.open[visit.lang]}</h2>
        {isOffered(visit.ctx, { path: allCallsPath }) && (
          <a href={visit.href(allCallsPath)}>{words.seeAll[visit.lang]}</a>
        )}
      </header>
      <CallRows visit={visit} calls={calls.slice(0, shownAtHome)} />
    </section>
  );
}
