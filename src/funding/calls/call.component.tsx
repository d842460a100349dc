import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { fundingCrumb } from '../core/layout.component.tsx';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { type Call, callState, shareRules } from '../model/call.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { callPath, callsPath, envelopePath } from '../model/paths.rules.ts';
import { callWords, demandNames } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly call: Call;
}

export function callCrumbs(lang: Lang, call?: Call): Crumb[] {
  return [
    fundingCrumb(lang),
    call
      ? { path: callPath(call), label: call.title[lang] }
      : { path: callsPath, label: fundingWords.calls[lang] },
  ];
}

export function CallBadge({ visit, call }: Props) {
  const state = callState(call, actionContextOf(visit).today);
  return (
    <span class="badge" data-tone={state === 'open' ? 'success' : undefined}>
      {callWords[state][visit.lang]}
    </span>
  );
}

export function lastDaySaid({ closesOn }: Call, lang: Lang): string {
  return closesOn === null ? callWords.untilSpent[lang] : formatPartialDate(closesOn, lang);
}

export function Tracks({ lang, call }: { readonly lang: Lang; readonly call: Call }) {
  const w = inLang(callWords, lang);
  const bound = (cents: number | null) => (cents === null ? w.unset : formatAmount(BigInt(cents), lang));
  return (
    <DataTable
      caption={w.tracks}
      note={w.tracksNote}
      rows={call.rules.tracks}
      columns={[
        { head: w.track, cell: (one) => one.name },
        { head: w.min, num: true, cell: (one) => bound(one.minCents) },
        { head: w.max, num: true, cell: (one) => bound(one.maxCents) },
      ]}
    />
  );
}

/** The rules of a call, from the very data that are enforced. */
export function CallRules({ visit, call }: Props) {
  const { lang } = visit;
  const w = inLang(callWords, lang);
  const { rules, envelope } = call;
  const lines = (all: readonly string[]) => all.map((one) => <p key={one}>{one}</p>);
  return (
    <dl class="facts">
      <Fact term={fundingWords.envelope[lang]}>
        <a href={visit.href(envelopePath(envelope))}>{envelope.name[lang]}</a>
      </Fact>
      <Fact term={fundingWords.manager[lang]}>{managerOn(envelope, actionContextOf(visit).today)?.name}</Fact>
      <Fact term={w.opensOn}>
        {formatPartialDate(call.opensOn, lang)} <CallBadge visit={visit} call={call} />
      </Fact>
      <Fact term={w.closesOn}>{lastDaySaid(call, lang)}</Fact>
      <Fact term={w.instruments}>{lines(rules.instruments.map((one) => instrumentNames[one][lang]))}</Fact>
      <Fact term={w.checklist}>{lines(rules.checklist.map((one) => one[lang]))}</Fact>
      {rules.demands.length > 0 && (
        <Fact term={w.demands}>{lines(rules.demands.map((one) => demandNames[one][lang]))}</Fact>
      )}
      {shareRules.map(
        (name) =>
          rules[name] !== null && (
            <Fact key={name} term={w[name]}>
              {formatShare(rules[name], lang)}
            </Fact>
          ),
      )}
      <Fact term={w.acceptMonths}>{rules.acceptMonths ?? w.unset}</Fact>
      {rules.instruments.includes('grant') && (
        <Fact term={w.threshold}>
          {formatAmount(BigInt(rules.threshold.cents), lang)}. {w.operator} {w[rules.threshold.operator]}.
          <p class="muted">{w.thresholdLaw}</p>
        </Fact>
      )}
    </dl>
  );
}
