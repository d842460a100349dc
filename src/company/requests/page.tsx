import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  accessRequestsOf,
  companiesById,
  companyPath,
  findLinkHolder,
  type LinkHolder,
  type ListedCompany,
  readPeople,
} from '#register/public.ts';
import { askForAccess } from './actions.ts';
import { requestWords } from './messages.ts';

interface Asker {
  readonly holder: LinkHolder;
  readonly company: ListedCompany;
  /** A refused request counts as `sent` for as long as it is kept. */
  readonly state: 'new' | 'sent' | 'member';
}

async function load({ ctx, params }: Visit): Promise<Asker> {
  const holder = await findLinkHolder(ctx, params['token'] ?? '');
  const [company] = await companiesById(ctx, holder ? [holder.actorId] : []);
  if (!holder || !company) throw new Stop('NOT_FOUND', requestWords.unknown);
  const people =
    (await readPeople({ ...ctx, territory: company.territory }, [company])).get(company.id) ?? [];
  if (people.some((one) => one.email === holder.email && one.role !== null))
    return { holder, company, state: 'member' };
  const requests = await accessRequestsOf(ctx, company.ids);
  const isSent = requests.some((one) => one.email === holder.email && one.state !== 'accepted');
  return { holder, company, state: isSent ? 'sent' : 'new' };
}

/** /mon-entreprise/demande/:token, for the holder of a claim link or a survey link. */
export const accessRequestForm: ActScreens = fieldScreens({
  load,
  fields: { name: ask.text(requestWords.name, { max: 140, autocomplete: 'name' }) },
  page: ({ lang, href, site }, { holder, company, state }) => {
    const w = inLang(requestWords, lang);
    const frame = {
      kicker: company.name,
      title: w.title,
      crumbs: [],
      headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
    };
    if (state === 'sent') return { ...frame, sent: ifMailed({ site, lang }, w.sent, w.saved) };
    if (state === 'new')
      return {
        ...frame,
        lead: ifMailed({ site, lang }, w.lead(company.territory.name, holder.email), w.reviewed),
        values: { name: holder.name },
      };
    const open = (
      <p>
        <a class="button" href={href(companyPath(company))}>
          {w.open}
        </a>
      </p>
    );
    return { ...frame, lead: w.hasAccess, instead: open };
  },
  act: async ({ ctx }, { holder, state }, sent) =>
    state === 'new' ? askForAccess(ctx, holder, sent) : refuse('ALREADY_DONE' as const),
  refusals: {},
  next: (_, { path }) => path,
});
