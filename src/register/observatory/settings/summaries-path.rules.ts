export const summariesPath = '/territoire/traductions';
