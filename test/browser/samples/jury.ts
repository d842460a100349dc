const call = '/jurys/:kind/:call';

/** No grant call of the example has a jury: the stories of `src/jury` open the other pages. */
export const jurySamples: Readonly<Record<string, string | null>> = {
  [call]: '/jurys/financements/evenements-a-l-etranger-repetition',
  [`${call}/classement`]: null,
  [`${call}/classement.csv`]: null,
  [`${call}/classement.xlsx`]: null,
  [`${call}/decision`]: '/jurys/financements/evenements-a-l-etranger-repetition/decision',
  [`${call}/dossiers/:application`]: null,
  [`${call}/reunion`]: null,
  [`${call}/reunion.pdf`]: null,
  [`${call}/second-tour`]: null,
  '/evaluation/:token': null,
  '/evaluation/:token/:application': null,
  '/evaluation/:token/:application/pieces/:piece': null,
  '/financements/dossiers/:id/comite/:piece': null,
};
