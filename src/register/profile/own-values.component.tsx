import type { VNode } from 'preact';
import { contactHref } from '#kit/base/contact-link.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { registerPermissions } from '../core/permissions.ts';
import { ownFields, storedActors } from '../fields/queries.ts';
import { overviewWords } from './messages.ts';

/** The values of the territory's own columns: the public ones, and for its team the private ones too. Null when there is none. */
export async function ownValuesSection({ ctx, viewer, lang }: Visit, slug: string): Promise<VNode | null> {
  const w = inLang(overviewWords, lang);
  const isTeam = ctx.territory != null && may(viewer, registerPermissions, 'actor.edit', ctx.territory.id);
  const fields = (await ownFields(ctx)).filter((field) => field.public || isTeam);
  const [actor] = fields.length === 0 ? [] : await storedActors(ctx, { slugs: [slug] });
  const filled = fields.filter((field) => actor && field.read(actor) !== null);
  if (!actor || filled.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="own-values">
      <h2 id="own-values">{w.ownValues}</h2>
      <dl class="facts">
        {filled.map((field) => {
          const text = field.show(field.read(actor), lang);
          return (
            <Fact key={field.key} term={field.label[lang]}>
              {field.type === 'link' ? (
                <a href={text} rel="external noreferrer">
                  {text}
                </a>
              ) : field.type === 'email' || field.type === 'phone' ? (
                <a href={contactHref(field.type, text) ?? undefined}>{text}</a>
              ) : (
                <bdi>{text}</bdi>
              )}{' '}
              {!field.public && <span class="badge">{w.private}</span>}
            </Fact>
          );
        })}
      </dl>
    </section>
  );
}
