import { loadAllMessages } from '../../../texts/all_messages';

/** The built-in texts of a language, and the English ones that they were translated from. */
export const messagesQuery = (code: string) => ({
  queryKey: ['built-in texts', code],
  queryFn: async () => {
    const [builtIn, originals] = await Promise.all([loadAllMessages(code), loadAllMessages('en')]);
    return { builtIn, originals };
  },
  staleTime: Infinity,
});
