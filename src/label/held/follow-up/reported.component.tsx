import type { VNode } from 'preact';
import { ReportedFact, Worded } from '#evidence/parts.tsx';
import { reportedCommitments } from '#evidence/public.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { followUpWords } from './messages.ts';
import type { Followed } from './queries.ts';
import { sharingWords } from './sharing.messages.ts';

/** What the territory publishes on its own site beyond the commitments that are published here. */
export async function otherReported(
  { ctx, lang }: Visit,
  candidatureId: string,
  followed: readonly Followed[],
): Promise<VNode | null> {
  const subject = `label/candidature/${candidatureId}`;
  const shown = new Set(followed.map((one) => one.commitment.reported?.id));
  const others = (await reportedCommitments(ctx, [subject]))
    .get(subject)
    ?.filter((one) => !shown.has(one.id));
  if (!others?.length) return null;
  return (
    <section aria-labelledby="autres-engagements">
      <h2 id="autres-engagements">{sharingWords.others[lang]}</h2>
      <div class="columns">
        {others.map((one) => (
          <article key={one.id} class="panel">
            <h3>
              <Worded wording={one.wording} lang={lang} />
            </h3>
            <dl class="facts">
              <Fact term={followUpWords.by[lang]}>{one.owner}</Fact>
              <ReportedFact lang={lang} reported={one} />
            </dl>
          </article>
        ))}
      </div>
    </section>
  );
}
