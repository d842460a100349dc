import { inLang } from '#kit/base/i18n.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type CompanyVisit, companyPath } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { companyVisit } from '#register/community/companies/reader.queries.ts';
import { proposeOwnLinks } from './actions.ts';
import { linkAnswerRefusals, proposalWords } from './messages.ts';
import { readCompanyLinks } from './queries.ts';
import { linksField, linkTexts, readLinkAnswers } from './questions.component.ts';
import { type CompanyLinks, ownLinksTab, type ProposedLink } from './rules.ts';

export interface LinksPage {
  readonly visit: CompanyVisit;
  readonly links: CompanyLinks;
}

export async function loadLinksPage(request: Visit): Promise<LinksPage> {
  const visit = await companyVisit(request);
  return { visit, links: await readCompanyLinks(visit.ctx.db, visit.company.id) };
}

export const ownLinksForm: DeclaredForm<LinksPage> = fieldForm({
  load: loadLinksPage,
  fields: linksField,
  form: ({ lang }, { visit, links }) => ({
    path: companyPath(visit.company, ownLinksTab),
    intro: proposalWords.lead[lang],
    saved: linkTexts(links),
    button: proposalWords.send[lang],
  }),
  act: async (_, { visit, links }, { values, key }) => {
    const answers = readLinkAnswers(values, links);
    return answers.ok ? proposeOwnLinks(visit, answers.value, key) : answers;
  },
  refusals: linkAnswerRefusals,
  back: (_, { visit }) => companyPath(visit.company, ownLinksTab),
});

/** /mon-entreprise/page/liens */
export function drawLinksPage(frame: CompanyFrame, page: LinksPage): Promise<Response> {
  const { visit, links } = page;
  const w = inLang(proposalWords, visit.lang);
  const namesOf = (some: readonly ProposedLink[]): string =>
    some.map(({ name, unlinks }) => (unlinks ? w.removal(name) : name)).join(', ');
  return frame(visit, {
    title: w.title,
    body: (
      <section class="stack" aria-labelledby="own-links">
        <h2 id="own-links">{w.title}</h2>
        {links.waiting.length > 0 && <Notice kind="info" text={w.waiting(namesOf(links.waiting))} />}
        {links.refused.length > 0 && <Notice kind="warning" text={w.refused(namesOf(links.refused))} />}
        <ownLinksForm.Form visit={visit} thing={page} />
      </section>
    ),
  });
}
