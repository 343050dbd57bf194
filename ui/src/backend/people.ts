/** The calls about people and recognition. Decisions about faces can be undone, so they are in `http.ts`. */
import { api, at, data, state } from './http';
import type { FaceRef } from './types';

/** What the household can switch on and off. */
export type Switch = 'faces' | 'things' | 'text';

export const people = {
  /** Named people first. Hidden groups are included. */
  groups: async () => (await data(api.GET('/api/v1/face-groups'))).groups,

  /** Suggestions first. Throws `group_unknown` once the group is gone. */
  group: (id: string, from: number, limit: number) =>
    data(api.GET('/api/v1/face-groups/{id}', { params: { path: { id }, query: { from, limit } } })),

  faceUrl: ({ photo, area }: FaceRef) => `/api/v1/photos/${photo}/face?area=${area.join()}`,

  birthdays: async () => (await data(api.GET('/api/v1/birthdays'))).birthdays,
  setBirthday: (name: string, birthday: string | null) =>
    state(api.PUT('/api/v1/people/{name}/birthday', { ...at({ name }), body: { birthday } })),

  recognition: () => data(api.GET('/api/v1/recognition')),

  /** This is the consent to ask the publishers' servers. */
  downloadModels: () => data(api.POST('/api/v1/recognition/download')),
  stopModelDownload: () => data(api.DELETE('/api/v1/recognition/download')),

  /** Switching off deletes the findings on all devices. */
  switchRecognition: (what: Switch, on: boolean) =>
    state(api.PATCH('/api/v1/recognition', { body: { [what]: on } })),
};

export type People = typeof people;
