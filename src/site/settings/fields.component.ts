// The fields that the set-up form shares with the settings and identity forms.

import { readFile } from 'node:fs/promises';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Area, areas } from '#kit/context/areas.ts';
import { timeZoneChoices } from '#kit/dates/time-zones.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import { frameWords } from '#kit/http/messages.ts';
import { plainSaid, plainText, urlLinesField } from '../core/fields.component.ts';
import { type Identity, logoFault } from '../core/identity.rules.ts';
import { type NeededOrganisation, neededOrganisations, optionalAreas } from '../core/settings.rules.ts';
import { colourField } from './colour.component.tsx';
import { areaField, type OrganisationNames, type Purpose, purposes } from './form.rules.ts';
import { areaWords, settingsWords as w } from './messages.ts';

export const siteNameField: FormField<string> = plainText(w.name, { max: 80 });

export const signatureField: FormField<Said | undefined> = plainSaid(w.signature, {
  hint: w.signatureHint,
  max: 120,
}).or(undefined);

const homeLabelField: FormField<Said | undefined> = plainSaid(w.homeLabel, { max: 30 }).or(undefined);

type TypedIdentity = Omit<Identity, 'logo' | 'menus'>;

export function identityFields(lang: Lang): FormField<TypedIdentity> {
  return ask.group<TypedIdentity>({
    name: siteNameField,
    ...ask.section(
      w.otherTexts,
      { signature: signatureField, homeLabel: homeLabelField },
      { folded: 'always' },
    ),
    colour: colourField(lang),
    ...ask.section(
      w.inFooter,
      {
        address: ask.long(w.address, { hint: w.addressHint, max: 300 }).or(undefined),
        links: urlLinesField(frameWords.socialLinks, w.linksHint, 10).or(undefined),
      },
      { folded: true },
    ),
    hidesName: ask
      .tick(w.hidesName, { hint: w.hidesNameHint })
      .map<boolean | undefined>((isTicked) => isTicked || undefined, Boolean),
  });
}

/** It must be a form's last field: what follows an oversized file is never read. */
export const logoField: FormField<IncomingFile | null> = ask
  .file(w.logo, { hint: w.logoHint, accept: pictureAccept })
  .check(async ({ type, path }) => logoFault(type, await readFile(path)))
  .named('files')
  .optional();

export function timeZoneField(lang: Lang): FormField<string> {
  const names = Object.fromEntries(timeZoneChoices(lang).map(({ value, label }) => [value, label]));
  return ask.choice(w.timeZone, names, { hint: w.timeZoneHint });
}

/** A box for each area; those of the programme are shown once it is ticked. Gives the unticked ones. */
function areaFields(lang: Lang): FormField<readonly Area[]> {
  const boxes = (needs: Area | undefined): FormField<readonly Area[]> =>
    ask.ticked(
      optionalAreas.filter((area) => areas[area].needs === needs),
      (area) => {
        const [label, hint] = areaWords[area][lang];
        return ask.tick(label, { hint }).named(areaField(area));
      },
    );
  const allBut = (some: readonly Area[]): Area[] => optionalAreas.filter((area) => !some.includes(area));
  const when = { name: 'programme', is: ['yes'] };
  return ask
    .group({
      ...ask.section(w.programmeAreas, { ofProgramme: boxes('programme') }, { kind: 'group', when }),
      ...ask.section(w.areas, { others: boxes(undefined) }, { kind: 'group', hint: w.areasHint }),
    })
    .map<readonly Area[]>(
      ({ ofProgramme, others }) => allBut([...ofProgramme, ...others]),
      (unticked) => ({ ofProgramme: allBut(unticked), others: allBut(unticked) }),
    );
}

function nameFields(missing: readonly NeededOrganisation[]): FormField<OrganisationNames> {
  const fields = (isPartner: boolean): Record<string, FormField<string>> =>
    Object.fromEntries(
      neededOrganisations
        .filter(({ field, activity }) => (field !== `${activity}Name`) === isPartner)
        .map((one) => [
          one.field,
          plainText(w[one.field], { max: 120 }).or('').askedIf(missing.includes(one)),
        ]),
    );
  return ask.group<Record<string, string>>({
    ...fields(false),
    ...ask.section(w.partners, fields(true), { kind: 'group', folded: true }),
  });
}

interface Activities {
  readonly ticked: readonly Purpose[];
  readonly unticked: readonly Area[];
  readonly names: OrganisationNames;
}

/** What is run, and the names of the organisations that do not exist yet. */
export function activityFields(
  lang: Lang,
  missing: readonly NeededOrganisation[],
  territoryHint: Label = w.territoryHint,
): FormFields<Activities> {
  const hints = {
    application: w.applicationHint,
    territory: territoryHint,
    programme: w.programmeHint,
    council: w.councilHint,
  };
  const ticked = ask
    .ticked(purposes, (one) => ask.tick(w[one], { hint: hints[one] }).named(one))
    .check((chosen) => chosen.length === 0 && 'NOTHING_RUN');
  return {
    ...ask.section(w.runs, { ticked }, { kind: 'group' }),
    unticked: areaFields(lang),
    ...ask.section(w.names, { names: nameFields(missing) }, { kind: 'group', hint: w.namesHint }),
  };
}
