import { readFile } from 'node:fs/promises';
import type { Repeated } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { nobody, type Role, type Viewer } from '#kit/context/viewer.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { findScopeBySlug } from '#people/public.ts';
import type { Identity } from '../core/identity.rules.ts';
import type { Contacts } from '../core/legal.rules.ts';
import type { PageContent } from '../core/page.rules.ts';
import type { PostSource, SiteTables } from '../core/tables.ts';
import { saveLegalSetting } from '../legal/actions.ts';
import { savePage } from '../pages/actions.ts';
import { publishPost } from '../posts/actions.ts';
import { saveIdentity } from '../settings/settings.actions.ts';

interface SiteExample {
  readonly territory: string;
  readonly identity: Identity;
  readonly contacts: Contacts;
  /** The keys of those that the team keeps. */
  readonly findings: readonly string[];
  readonly pages: Readonly<Record<'home' | 'territory' | 'programme', PageContent>>;
  readonly posts: readonly {
    slug: string;
    happenedOn: PartialDate;
    title: Said;
    body: Said;
    source: PostSource;
  }[];
}

/** Loads `example/site.json` through the actions that the forms use. Answers how many things were added. */
export async function loadSiteExample(
  ctx: Ctx,
  keepFindings: (ctx: Ctx, keys: readonly string[]) => Promise<Result<null, Repeated>>,
): Promise<number> {
  const db = ctx.db.withTables<SiteTables>();
  // The identity is saved last, so a load that was interrupted resumes.
  if (await db.selectFrom('site.identity').select('territory_id').executeTakeFirst()) return 0;
  const example: SiteExample = JSON.parse(
    await readFile(new URL('../../../example/site.json', import.meta.url), 'utf8'),
  );
  const territory = present(
    await findScopeBySlug(ctx, 'territory', example.territory),
    'the example has its territory',
  );
  const own = { ...ctx, territory };
  const holding = (role: Role): Viewer => ({
    ...nobody,
    acting: {
      id: '',
      role,
      organisationId: territory.id,
      organisationSlug: territory.slug,
      organisationName: '',
    },
  });
  const lead = holding('territory_lead');
  const results: Result<unknown, unknown>[] = [];
  const stored = await db.selectFrom('site.post').select('id').execute();
  for (const { slug, title, body, ...rest } of example.posts) {
    const id = exampleId(`post/${slug}`);
    const draft = {
      ...rest,
      titleFr: title.fr,
      titleEn: title.en,
      bodyFr: body.fr,
      bodyEn: body.en,
      once: id,
    };
    if (!stored.some((post) => post.id === id))
      results.push(await publishPost(own, lead, draft, { id, slug }));
  }
  for (const name of ['home', 'territory', 'programme'] as const) {
    const [site, editor] = name === 'programme' ? [ctx, holding('programme_office')] : [own, lead];
    results.push(
      await savePage(site, editor, { name, number: 0 }, example.pages[name], exampleId(`page/${name}`)),
    );
  }
  results.push(await keepFindings(own, example.findings));
  results.push(await saveLegalSetting(ctx, 'contacts', example.contacts));
  results.push(await saveIdentity(own, lead, example.identity));
  return results.filter((result) => result.ok).length;
}
