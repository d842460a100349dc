import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const stockData: DataDeclaration = {
  download: { none: 'A copy of a public register' },
  tables: {
    'sirene.edition': { plain: 'kind title filename sha256 persons_reason state rows_aside selection' },
    'sirene.establishment': {
      plain: `siret siren role state trade_name signs address postcode commune commune_code naf
        naf_nomenclature naf_2025 diffusion words`,
    },
    'sirene.findable_crossing': { plain: 'state department activity category' },
    'sirene.findable_made': { plain: 'editions' },
    'sirene.findable_unit': { plain: 'siren state department activity category' },
    'sirene.legal_unit': {
      plain: `siren legal_name acronym usual_names legal_form naf naf_nomenclature naf_2025 size_band
        state diffusion head_nic words`,
    },
  },
};
