import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { PlanView } from '#label/parts.tsx';
import { openAnnouncements } from '#label/public.ts';
import { highlightWords } from './highlights.messages.ts';

/** The territory's published candidatures open its home page, until their decision. */
export async function announcedLinks({ ctx, lang, href }: Visit): Promise<VNode[]> {
  const announced = ctx.territory ? await openAnnouncements(ctx, ctx.territory.id) : [];
  return announced.map(({ slug, content }) => (
    <section key={slug} class="page-section home-section" aria-labelledby={`candidature-${slug}`}>
      <header>
        <h2 id={`candidature-${slug}`}>{content.title[lang]}</h2>
        <a href={href(`/candidatures/${slug}`)}>{highlightWords.candidature[lang]}</a>
      </header>
      <p>{content.pitch[lang] || content.pitch.fr}</p>
      {content.plan && <PlanView plan={content.plan} lang={lang} names={['timeline']} />}
    </section>
  ));
}
