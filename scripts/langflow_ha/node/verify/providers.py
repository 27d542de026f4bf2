"""Import the model providers' classes through LangFlow's own registry, as a flow does.

Runs with LangFlow's interpreter. Exit code 1, and one line per class, when any cannot be imported.
"""

import gc
import sys
from importlib import import_module

CLASSES = {
    "get_model_class": (
        "ChatOpenAI",
        "AzureChatOpenAI",
        "ChatAnthropic",
        "ChatGoogleGenerativeAIFixed",
        "ChatOllama",
        "ChatWatsonx",
    ),
    # Azure uses OpenAI's class; Anthropic has no embeddings.
    "get_embedding_class": (
        "OpenAIEmbeddings",
        "GoogleGenerativeAIEmbeddings",
        "OllamaEmbeddings",
        "WatsonxEmbeddings",
    ),
}


def main() -> int:
    """Try every class and print those that fail."""
    # The imports create millions of objects and next to no garbage.
    gc.disable()
    registry = import_module("lfx.base.models.unified_models")
    failed = False
    for getter, names in CLASSES.items():
        for name in names:
            try:
                getattr(registry, getter)(name)
            except Exception as error:
                # LangFlow's own message advises pip; the cause names the module that is broken.
                print(f"{name}: {error.__cause__ or error}")
                failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
