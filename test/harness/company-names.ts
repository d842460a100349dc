const heads =
  'Algo Bio Cryo Data Electro Flux Geo Helio Iono Kine Lumi Meca Nano Opti Poly Quanti Robo Sono Thermo Volta';
const tails = 'brise dune falaise galet houle lagune marine phare rivage vague';

/** 200 fictitious names, in alphabetical order. */
export const companies = heads.split(' ').flatMap((head) => tails.split(' ').map((tail) => head + tail));

export const emailOf = (company: string): string => `contact@${company.toLowerCase()}.invalid`;
