// Whether a supporter's name and logo are on the public page: the signatory's button, and the team's.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import { found } from '#kit/http/stop.ts';
import { linkPath, type ManagedLetter, managedLetter, openLink } from './access.page.ts';
import type { OpenLetterLink } from './link.queries.ts';
import { changeListing } from './listing.actions.ts';
import { consentWords, listingWords as w } from './listing.messages.ts';
import type { Consent } from './supporters/rules.ts';

const fields = { listed: ask.hidden() };

function toggle(
  lang: Lang,
  path: string,
  consent: Consent,
  show: Said,
): Pick<FormSpec, 'path' | 'intro' | 'hidden' | 'button'> {
  const isListed = consent === 'listed' || consent === 'with_text';
  return {
    path: `${path}/affichage`,
    intro: consentWords[consent][lang],
    hidden: { listed: isListed ? 'no' : 'yes' },
    button: { label: (isListed ? w.hide : show)[lang], kind: 'secondary' },
  };
}

export const ownListing: DeclaredForm<OpenLetterLink> = fieldForm({
  load: openLink,
  fields,
  form: (visit, { invitation }) => toggle(visit.lang, linkPath(visit), invitation.consent, w.show),
  act: ({ ctx }, { letters }, { values }) =>
    changeListing(ctx, found(letters[0]), 'signatory', values.listed === 'yes'),
  refusals: {},
  back: linkPath,
});

export const teamListing: DeclaredForm<ManagedLetter> = fieldForm({
  load: managedLetter,
  fields,
  form: ({ lang }, { path, request }) => toggle(lang, path, request.consent, w.showAgreed),
  act: ({ ctx }, { letter }, { values }) => changeListing(ctx, letter, 'team', values.listed === 'yes'),
  refusals: {},
  back: (_, { path }) => path,
});
