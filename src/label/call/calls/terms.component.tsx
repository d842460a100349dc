import { closingText } from '#intake/public.ts';
import { type InLang, inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { labelWords } from '../../core/messages.ts';
import { outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import {
  type CallParameters,
  type CallRule,
  type Measure,
  measures,
} from '../../model/call-content.rules.ts';
import { callWords } from './messages.ts';
import type { Call } from './queries.ts';

type CallWords = InLang<typeof callWords>;

/** How long a label of an edition lasts: « 1 an, puis 3 ans si le label est confirmé »; null where nothing of it is known. */
export function durationSaid(
  parameters: CallParameters,
  lang: Lang,
  w: CallWords = inLang(callWords, lang),
): string | null {
  const { validityYears, confirmationYears, validUntil } = parameters;
  if (validUntil !== null) return w.untilAll(formatPartialDate(validUntil, lang));
  if (validityYears === null) return null;
  const first = w.yearsFirst(validityYears);
  return confirmationYears === null
    ? first
    : labelWords.validityYears[lang](first, w.yearsFirst(confirmationYears));
}

type Props = { readonly visit: Visit; readonly call: Call };

/** When a call opens and closes, how many labels, how long they last; what is not known says so. */
export function CallTerms({ visit, call }: Props) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  const { completenessMonths } = call.content.parameters;
  const day = (date: PartialDate | null) => formatPartialDate(date, lang);
  return (
    <section class="panel" aria-label={w.call}>
      {call.kind === 'permanent' && <p>{w.permanent}</p>}
      {call.opens !== null && call.closes !== null && <p>{w.dated(day(call.opens), day(call.closes))}</p>}
      {call.content.parameters.outsideAdvice && <p>{outsideAdviceWords.allowed[lang]}</p>}
      <dl class="facts">
        <Fact term={call.opens === null ? callWords.opening[lang] : w.opensOn}>
          {call.opens === null ? <Unknown text={day(null)} /> : day(call.opens)}
        </Fact>
        <Fact term={w.closesOn}>
          <CallClosing visit={visit} call={call} />
        </Fact>
        <Fact term={w.ceiling}>
          <CallCeiling visit={visit} call={call} />
        </Fact>
        <Fact term={w.validity}>
          <CallDuration visit={visit} call={call} />
        </Fact>
        <Fact term={w.applicationCheck}>
          {completenessMonths === null ? (
            <Unknown text={callWords.unknown[lang]} />
          ) : (
            w.completenessMonths(completenessMonths)
          )}
        </Fact>
        <Fact term={w.callVersion}>{String(call.version)}</Fact>
      </dl>
    </section>
  );
}

export function CallClosing({ visit, call }: Props) {
  const { lang } = visit;
  if (call.kind === 'permanent') return <>{labelWords.noDeadline[lang]}</>;
  const said = closingText({ closesOn: call.closes, closesAt: call.content.closesAt }, lang);
  return call.closes === null ? <Unknown text={said} /> : <time datetime={call.closes}>{said}</time>;
}

function CallCeiling({ visit, call }: Props) {
  const { lang } = visit;
  if (call.numerusClausus !== null) return <>{String(call.numerusClausus)}</>;
  if (call.content.parameters.ceilingKnown) return <>{labelWords.noCeiling[lang]}</>;
  return <Unknown text={callWords.unknown[lang]} />;
}

export function CallDuration({ visit, call }: Props) {
  const said = durationSaid(call.content.parameters, visit.lang);
  return said === null ? <Unknown text={callWords.unknownFeminine[visit.lang]} /> : <span>{said}</span>;
}

const signs: Readonly<
  Record<Exclude<(typeof measures)[Measure]['unit'], 'time'>, { readonly fr: string; readonly en: string }>
> = {
  share: { fr: '\u00a0%', en: '%' },
  count: { fr: '', en: '' },
  people: { fr: '\u00a0ETP', en: '\u00a0FTE' },
  yes: { fr: '', en: '' },
};

/** A value of a measure with its unit: « 75 % », « 2 ETP », « oui ». */
export function measureSaid(
  measure: Measure,
  value: number,
  lang: Lang,
  w: CallWords = inLang(callWords, lang),
): string {
  const { unit } = measures[measure];
  if (unit === 'yes') return value === 1 ? w.yes : w.no;
  return `${formatNumber(value, lang)}${unit === 'time' ? w.hoursAMonth : signs[unit][lang]}`;
}

/** What a rule needs under one of its values: « au moins 75 % », « oui ». */
export function needSaid(
  rule: CallRule,
  value: number,
  lang: Lang,
  w: CallWords = inLang(callWords, lang),
): string {
  const said = measureSaid(rule.measure, value, lang, w);
  if (rule.needs === 'is') return said;
  return rule.needs === 'at_least' ? w.atLeast(said) : w.atMost(said);
}
