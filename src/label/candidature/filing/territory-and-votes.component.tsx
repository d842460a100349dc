import type { VNode } from 'preact';
import { recordedVotes } from '#council/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import { modelWords } from '../letters/model/messages.ts';
import { langOf, textIn } from '../letters/model/rules.ts';
import { votesHeldBy } from './filed-version.queries.ts';
import { filingWords } from './messages.ts';

/** A filed version's summary, territory and council votes, as its files print them. */
export async function territoryAndVotes(
  { ctx, lang }: Visit,
  candidatureId: string,
  { at, timeZone, content: { territory, summary } }: Deposit,
): Promise<VNode | null> {
  const w = inLang(filingWords, lang);
  const votes = votesHeldBy(await recordedVotes(ctx, `label/candidature/${candidatureId}`, at), at, timeZone);
  if (!territory && !summary && votes.length === 0) return null;
  return (
    <dl class="facts">
      {summary && <SummaryFact lang={lang} summary={summary} />}
      {territory && <Fact term={w.territory}>{territory.join(', ')}</Fact>}
      {votes.length > 0 && (
        <Fact term={w.resolutions}>
          {votes.map(({ id, assembly, date, title, wording }) => (
            <p key={id}>
              {assembly.name}, {formatPartialDate(date, lang)}
              <br />
              {title[lang]} – {wording[lang]}
            </p>
          ))}
        </Fact>
      )}
    </dl>
  );
}

export function SummaryFact({ lang, summary }: { readonly lang: Lang; readonly summary: Said }): VNode {
  return (
    <Fact term={modelWords.summary[lang]}>
      <TypedText text={textIn(summary, lang)} lang={langOf(summary, lang)} />
    </Fact>
  );
}
