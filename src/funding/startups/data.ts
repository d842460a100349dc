import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const startupsData: DataDeclaration = {
  download: 'financements/',
  tables: { 'funding.startup_list': { text: 'startups' } },
};
