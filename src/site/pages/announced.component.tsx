import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { PlanView } from '#label/parts.tsx';
import { openAnnouncements } from '#label/public.ts';

/** Leads from the home page to the territory's announced candidatures, until they are filed. */
export async function announcedLinks({ ctx, lang, href }: Visit): Promise<VNode[]> {
  const announced = ctx.territory ? await openAnnouncements(ctx, ctx.territory.id) : [];
  return announced.map(({ slug, content }) => (
    <Notice key={slug} kind="info">
      <p class="notice-title">
        <a href={href(`/candidatures/${slug}`)}>{content.title[lang]}</a>
      </p>
      <p>{content.pitch[lang] || content.pitch.fr}</p>
      {content.plan && <PlanView plan={content.plan} lang={lang} names={['timeline']} />}
    </Notice>
  ));
}
