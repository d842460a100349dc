/** The labels of the i-Lab list that only name shipped sectors. Each of the others becomes a sector of the territory. */
export const shippedSectorsOf = {
  'Informatique, logiciel & TIC': ['software'],
  'Chimie et matériaux': ['materials'],
  'Chimie & Sciences des matériaux': ['materials'],
  'Chimie & environnement': ['materials', 'environment'],
  'Chimie & Environnement': ['materials', 'environment'],
};
